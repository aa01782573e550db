package io.muster.failover.upgrade;

import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.transform.TransformerException;
import javax.xml.transform.TransformerFactory;
import javax.xml.transform.dom.DOMSource;
import javax.xml.transform.stream.StreamResult;

import static io.muster.failover.upgrade.NextRelease.LEVEL;

/**
 * The changes that turn a copy of the present sources into the {@link NextRelease}. The schema is changed as a
 * document, and messages get their new field in the generated encoders. So neither a new version of the schema nor a
 * moved class needs a change here.
 */
final class NextReleaseSources
{
    private static final String END_OF_CLASS = "\\}\\s*\\z";

    /** An event, and a message that is stored in a mailbox. */
    private static final List<String> MESSAGES = List.of("NodeRegistered", "SeatGranted");

    private static final List<Edit> EDITS = List.of(
        new Edit("BuildVersion", "NAME = \"[^\"]*\"", "NAME = \"" + NextRelease.VERSION + '"'),
        // A field of a record, and an index over a field that exists already.
        new Edit("UserFields", END_OF_CLASS, "public static final Field SAMPLE = USERS.internal(\"sample\", " +
            "UserRecordDecoder.sampleEncodingOffset(), Long.BYTES); static { USERS.group(STATE, " + LEVEL + "); } }"),
        // The code fills that field only at the new feature level.
        new Edit("UserCommands", "(\\w+) = users\\.open\\([^;]*;", "$0 if (settings.level().inForce() >= " + LEVEL +
            ") { users.table().slab().put($1, io.muster.master.engine.directory.UserFields.SAMPLE, 7); }"));

    private NextReleaseSources()
    {
    }

    /**
     * A change of a source file, in whichever package the file is.
     *
     * @param className   the simple name of the file's class.
     * @param regex       matches once in the file.
     * @param replacement may refer to the groups of the match.
     */
    record Edit(String className, String regex, String replacement)
    {
        /** Returns the file below a folder that this edit changes. */
        Path fileIn(final Path folder) throws IOException
        {
            final Pattern pattern = Pattern.compile(regex);
            final List<Path> found = new ArrayList<>();
            try (Stream<Path> files = Files.walk(folder))
            {
                for (final Path file : files.filter((it) -> it.endsWith(className + ".java")).toList())
                {
                    pattern.matcher(Files.readString(file)).results().forEach((match) -> found.add(file));
                }
            }
            if (found.size() != 1)
            {
                throw new IllegalStateException(className + " has " + found.size() + " matches, not one, of " + regex);
            }
            return found.get(0);
        }

        void apply(final Path from, final Path to) throws IOException
        {
            Files.writeString(to, Files.readString(from).replaceFirst(regex, replacement));
        }

        private void applyIn(final Path folder) throws IOException
        {
            final Path file = fileIn(folder);
            apply(file, file);
        }
    }

    /** Copies the sources of the master and its tools from the project to a folder, and changes them. */
    static void write(final Path root, final Path sources) throws IOException
    {
        for (final String module : List.of("codecs", "node", "master", "replay-tools"))
        {
            copy(root, Path.of(module, "src", "main"), sources);
        }
        copy(root, Path.of("codecs", "src", "generator"), sources);
        extendSchema(sources.resolve("codecs/src/main/sbe/muster.xml"));
        for (final Edit edit : EDITS)
        {
            edit.applyIn(sources);
        }
    }

    /** Lets the generated encoders of the extended messages fill their new field. */
    static void fillNewFields(final Path generated) throws IOException
    {
        for (final String message : MESSAGES)
        {
            new Edit(message + "Encoder", "limit\\(offset \\+ BLOCK_LENGTH\\);", "$0 sample(7);").applyIn(generated);
        }
    }

    private static void copy(final Path root, final Path part, final Path target) throws IOException
    {
        try (Stream<Path> files = Files.walk(root.resolve(part)))
        {
            for (final Path file : files.filter(Files::isRegularFile).toList())
            {
                final Path copy = target.resolve(root.relativize(file).toString());
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy);
            }
        }
    }

    private static void extendSchema(final Path file) throws IOException
    {
        try
        {
            final Document document = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(file.toFile());
            final Element schema = document.getDocumentElement();
            schema.setAttribute("version", Integer.toString(LEVEL));
            final Element command = newElement(document, "sbe:message", "SampleCommand", NextRelease.SAMPLE_COMMAND);
            command.setAttribute("semanticType", "node>master");
            schema.appendChild(command);
            addField(command);
            MESSAGES.forEach((name) -> addField(message(schema, name)));
            addField(message(schema, "UserRecord"));
            TransformerFactory.newInstance().newTransformer()
                .transform(new DOMSource(document), new StreamResult(file.toFile()));
        }
        catch (final ParserConfigurationException | SAXException | TransformerException ex)
        {
            throw new IOException(ex);
        }
    }

    private static Element message(final Element schema, final String name)
    {
        return children(schema).filter((it) -> it.getAttribute("name").equals(name)).findFirst()
            .orElseThrow(() -> new IllegalStateException("the schema has no message " + name));
    }

    /** Adds a field after the other fixed fields, which precede groups and data of variable length. */
    private static void addField(final Element message)
    {
        final Element field = newElement(message.getOwnerDocument(), "field", "sample", Short.MAX_VALUE);
        field.setAttribute("type", "int64");
        message.insertBefore(
            field, children(message).filter((it) -> !it.getTagName().equals("field")).findFirst().orElse(null));
    }

    private static Element newElement(final Document document, final String tag, final String name, final int id)
    {
        final Element element = document.createElement(tag);
        element.setAttribute("name", name);
        element.setAttribute("id", Integer.toString(id));
        element.setAttribute("sinceVersion", Integer.toString(LEVEL));
        element.setAttribute("description", "Exists in the next release only");
        return element;
    }

    private static Stream<Element> children(final Node parent)
    {
        final NodeList nodes = parent.getChildNodes();
        return IntStream.range(0, nodes.getLength()).mapToObj(nodes::item)
            .filter(Element.class::isInstance).map(Element.class::cast);
    }
}
