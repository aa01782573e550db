package io.muster.build;

import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;

/**
 * Compares the senders and receivers of each message in the schemas with the codecs that the compiled classes use.
 * <p>
 * The codecs, tests, benchmarks, and tools that act as several processes or read their records are exempt.
 */
final class MessageFlow
{
    /** The modules for each role in {@code semanticType}. */
    private static final Map<String, Set<String>> MODULES = Map.ofEntries(
        Map.entry("player", Set.of("client", "bots")),
        Map.entry("session", Set.of("session")),
        Map.entry("game", Set.of("game")),
        Map.entry("master", Set.of("master")),
        Map.entry("replica", Set.of("master")),
        Map.entry("console", Set.of("operations")),
        Map.entry("capture", Set.of("node")),
        Map.entry("match", Set.of("match")),
        Map.entry("world", Set.of("world")),
        Map.entry("node", Set.of("node", "session", "game", "match", "world")),
        Map.entry("client", Set.of("node", "session", "world", "operations")));

    private static final Set<String> EXEMPT = Set.of(
        "codecs", "benchmarks", "replay", "replay-tools", "failover", "failover-tests");

    /** Sends a command of the masters that changes nothing, to measure how long commands take. */
    private static final String PROBE = "ProbeCommands";

    /** Converts the commands in logs of schema 1, and so encodes what nodes would send today. */
    private static final String CONVERTER = "Schema1Batch";

    /** Reads the frames of players in captures, as the replay tools do. */
    private static final String CAPTURE_READER = "CapturedPlayers";

    /** Is in the module {@code node}, since game nodes and world nodes both run it. */
    private static final String LONG_PACKETS = "LongPackets";

    /** The spool of a game node stores writes as their messages, and reads them back. */
    private static final Pattern SPOOL =
        Pattern.compile("game (store\\.)?(OwnerWrites|EarlierWrites|WriteMessages).* \\S+WriteOwnerDecoder");

    /** A worker reads its held outputs back, to write them to lent sockets as the session node would. */
    private static final Pattern HELD_OUTPUTS =
        Pattern.compile("(game (instance\\.)?PlayPublisher|node (play\\.)?Delivery)(\\.java)? \\S+TickOutputsDecoder");

    private static final Pattern USE = Pattern.compile(
        "^ +io\\.muster\\.(\\w+)\\.(\\S+) +-> (io\\.muster\\.codecs\\.(?:\\w+\\.)*\\w+(?:En|De)coder)\\b.*");

    static final String SDK_MESSAGES = "target/generated-sources/sbe/io/muster/codecs/player/Messages.java";
    private static final Pattern CODEC = Pattern.compile("(\\w+(?:En|De)coder)\\.TEMPLATE_ID");
    private static final Pattern IMPORT = Pattern.compile("import (io\\.muster\\.codecs\\.[\\w.]+(?:En|De)coder);");

    /** Modules that may use a codec class. */
    private final Map<String, Set<String>> owners = new TreeMap<>();
    private final Map<String, String> ends = new TreeMap<>();
    private final List<CodecUse> uses = new ArrayList<>();

    MessageFlow(final SourceTree tree)
    {
        final Path schemas = tree.module("codecs").resolve("src/main/sbe");
        readSchema(schemas.resolve("muster.xml"));
        readSchema(schemas.resolve("samples.xml"));
        // The requests and replies of the Java SDK are generated in the codecs.
        CODEC.matcher(SourceTree.text(tree.module("codecs").resolve(SDK_MESSAGES))).results()
            .map((match) -> new CodecUse("client", "Messages", "io.muster.codecs." + match.group(1)))
            .forEach(uses::add);
        Stream.concat(usesInClasses(tree), usesInSources(tree))
            .filter((use) -> !EXEMPT.contains(use.module) && owners.containsKey(use.codec))
            .filter((use) -> !use.className.contains(PROBE) && !use.className.contains(CONVERTER))
            .filter((use) -> !use.className.contains(CAPTURE_READER))
            .filter((use) -> Stream.of(SPOOL, HELD_OUTPUTS).noneMatch(
                (own) -> own.matcher(use.module + " " + use.className + " " + use.codec).matches()))
            .map((use) -> use.className.contains(LONG_PACKETS) ? new CodecUse("game", use.className, use.codec) : use)
            .forEach(uses::add);
    }

    /** Finds codecs that are used by a module which neither sends nor receives the message. */
    Set<String> violations()
    {
        final Set<String> violations = new TreeSet<>();
        uses.stream().filter((use) -> !owners.get(use.codec).contains(use.module)).forEach((use) ->
            violations.add(use.module + '.' + use.className + " uses " + simpleName(use.codec) + ", which is for " +
                ends.get(use.codec)));
        return violations;
    }

    /** Finds codecs that no module uses as the schema says: the message is never sent, or never received. */
    Set<String> unusedCodecs()
    {
        final Set<String> dead = new TreeSet<>(owners.keySet());
        uses.stream().filter((use) -> owners.get(use.codec).contains(
            use.module)).map(CodecUse::codec).forEach(dead::remove);
        return dead;
    }

    private static Stream<CodecUse> usesInClasses(final SourceTree tree)
    {
        final List<Path> classes = tree.modules().stream().filter((module) -> !EXEMPT.contains(module))
            .map(tree::classes).filter(Files::isDirectory).toList();
        return jdeps(classes).lines().map(USE::matcher).filter(Matcher::matches)
            .map((match) -> new CodecUse(match.group(1), match.group(2), match.group(3)));
    }

    /** Needed besides the classes, since the compiler inlines template ids, which may be the only use of a codec. */
    private static Stream<CodecUse> usesInSources(final SourceTree tree)
    {
        return tree.modules().stream().flatMap((module) -> tree.mainSources(module).stream().flatMap((file) ->
            IMPORT.matcher(SourceTree.text(file)).results()
                .map((match) -> new CodecUse(module, file.getFileName().toString(), match.group(1)))));
    }

    private void readSchema(final Path schema)
    {
        final Element root = parse(schema).getDocumentElement();
        final NodeList messages = root.getElementsByTagName("sbe:message");
        for (int i = 0; i < messages.getLength(); i++)
        {
            final Element message = (Element)messages.item(i);
            final String codec = root.getAttribute("package") + '.' + message.getAttribute("name");
            final String[] flow = message.getAttribute("semanticType").split(">");
            if (!codec.endsWith("Record"))
            {
                own(codec + "Encoder", flow[0]); // A record of a slab is written by field, never as a message.
            }
            own(codec + "Decoder", flow[1]);
        }
    }

    private void own(final String codec, final String end)
    {
        ends.put(codec, end);
        owners.put(codec, Stream.of(end.split(",")).flatMap((role) -> MODULES.get(role).stream())
            .collect(Collectors.toSet()));
    }

    private static Document parse(final Path schema)
    {
        try
        {
            return DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(schema.toFile());
        }
        catch (final ParserConfigurationException | SAXException | IOException ex)
        {
            throw new IllegalStateException(schema + " cannot be read", ex);
        }
    }

    private static String jdeps(final List<Path> classes)
    {
        final StringWriter out = new StringWriter();
        final PrintWriter writer = new PrintWriter(out);
        final String[] arguments = Stream.concat(
            Stream.of("-verbose:class", "-e", "io\\.muster\\.codecs\\..*", "--multi-release", "base"),
            classes.stream().map(Path::toString)).toArray(String[]::new);
        if (ToolProvider.findFirst("jdeps").orElseThrow().run(writer, writer, arguments) != 0)
        {
            throw new IllegalStateException("jdeps: " + out);
        }
        return out.toString();
    }

    private static String simpleName(final String className)
    {
        return className.substring(className.lastIndexOf('.') + 1);
    }

    private record CodecUse(String module, String className, String codec)
    {
    }
}
