package io.muster.failover.upgrade;

import io.muster.console.Muster;
import io.muster.console.local.JvmCommandLine;
import io.muster.console.local.ProcessKind;
import io.muster.node.machine.ClassCache;
import org.agrona.IoUtil;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/**
 * The next release of the master: the present sources with a later schema. It has a command, fields and an index that
 * exist only here. Their code has no conditions but those that a real release needs.
 */
public final class NextRelease
{
    /** The version of the release. */
    public static final String VERSION = "0.2.0";

    /** Its feature level. */
    static final int LEVEL = 5;

    /** The template id of its new command, which a node may send. */
    static final int SAMPLE_COMMAND = 200;

    private static final String SCHEMA = "codecs/src/main/sbe/muster.xml";
    private static final String ENGINE = "master/src/main/java/io/muster/master/engine/";
    private static final String SAMPLE = "type=\"int64\" sinceVersion=\"5\"/>";

    private static final List<SourceEdit> EDITS = List.of(
        new SourceEdit(SCHEMA, "\n                   version=\"4\"", "\n                   version=\"5\""),
        new SourceEdit(SCHEMA, "</sbe:messageSchema>", "<sbe:message name=\"SampleCommand\" id=\"200\" " +
            "semanticType=\"node>master\" sinceVersion=\"5\" description=\"Changes nothing\">" +
            "<field name=\"sample\" id=\"1\" type=\"int64\"/></sbe:message></sbe:messageSchema>"),
        // A field of an event, and one of a message that is stored in a mailbox.
        new SourceEdit(SCHEMA, "description=\"The node is declared down if it sends nothing for this time\"/>",
            "$0<field name=\"sample\" id=\"2\" " + SAMPLE),
        new SourceEdit(ENGINE + "event/NodeEvents.java", ".leaseMs(leaseMs)", "$0.sample(7)"),
        new SourceEdit(SCHEMA, "<field name=\"seatsMax\" id=\"6\" type=\"uint8\"/>\n    </sbe:message>\n" +
            "    <sbe:message name=\"SeatClosed\"", "<field name=\"seatsMax\" id=\"6\" type=\"uint8\"/>" +
            "<field name=\"sample\" id=\"7\" " + SAMPLE + "</sbe:message><sbe:message name=\"SeatClosed\""),
        new SourceEdit(ENGINE + "event/ReplyWriter.java", ".seatsMax((short)seatsMax)", "$0.sample(7)"),
        // A field of a record, which the code fills only at the new feature level.
        new SourceEdit(SCHEMA, "\n    </sbe:message>\n    <sbe:message name=\"AttributeRecord\"",
            "<field name=\"sample\" id=\"99\" " + SAMPLE + "$0"),
        new SourceEdit(ENGINE + "directory/UserFields.java", "    private UserFields()",
            "    public static final Field SAMPLE = USERS.internal(\"sample\", " +
            "UserRecordDecoder.sampleEncodingOffset(), Long.BYTES);\n" +
            // An index over a field that exists already.
            "    static { USERS.group(STATE, 5); }\n$0"),
        new SourceEdit(ENGINE + "command/UserCommands.java",
            "final int opened = users.open(clientId, name, clock.nowMs());", "$0\n" +
            "if (settings.level().inForce() >= 5) { users.table().slab().put(opened, " +
            "io.muster.master.engine.directory.UserFields.SAMPLE, 7); }"),
        new SourceEdit("node/src/main/java/io/muster/node/BuildVersion.java", "\"0.1.0-SNAPSHOT\"",
            '"' + VERSION + '"'));

    private static Path classes;

    private NextRelease()
    {
    }

    /** A change of a source file. @param replacement in which {@code $0} stands for the text, which occurs once. */
    private record SourceEdit(String file, String text, String replacement)
    {
        private String applyTo(final String source)
        {
            if (source.indexOf(text) < 0 || source.indexOf(text) != source.lastIndexOf(text))
            {
                throw new IllegalStateException(file + " does not contain this text once: " + text);
            }
            return source.replace(text, replacement.replace("$0", text));
        }
    }

    /** Returns the classes of the release, which belong before those of the present one on a class path. */
    public static synchronized Path classes()
    {
        if (classes == null)
        {
            try
            {
                final Path root = Path.of(System.getProperty("muster.root", "..")).toAbsolutePath().normalize();
                final Path folder = folder();
                if (Files.notExists(folder.resolve("complete")))
                {
                    IoUtil.delete(folder.toFile(), true);
                    build(root, folder);
                    Files.createFile(folder.resolve("complete"));
                }
                classes = folder.resolve("classes");
            }
            catch (final IOException | InterruptedException ex)
            {
                throw new IllegalStateException(ex);
            }
        }
        return classes;
    }

    /** Later test processes find the release in the directory of the class cache, which each build empties. */
    private static Path folder() throws IOException
    {
        if (ClassCache.ofThisProcess().isPresent())
        {
            return ClassCache.ofThisProcess().get().directory().resolve("next-release");
        }
        final Path folder = Files.createTempDirectory("muster-next-release-");
        Runtime.getRuntime().addShutdownHook(new Thread(() -> IoUtil.delete(folder.toFile(), true)));

        return folder;
    }

    /** Creates a directory with the command {@code muster} of the release, for host agents and operators. */
    public static void install(final Path directory) throws IOException
    {
        final List<String> flags = JvmCommandLine.quickStart("-Xmx512m", "-XX:MaxDirectMemorySize=640m");
        final StringBuilder script = new StringBuilder("#!/bin/sh\n");
        for (final ProcessKind kind : ProcessKind.values())
        {
            // The command "node" would remove the classes of the release from the class path.
            script.append("[ \"$1 $2\" = 'node " + kind.word() + "' ] && " + exec(JvmCommandLine.node(kind, flags)) +
                " --config \"$4\"\n");
        }
        script.append(exec(JvmCommandLine.command(Muster.class, flags)) + " \"$@\"\n");
        Files.setPosixFilePermissions(Files.writeString(Files.createDirectories(directory).resolve("muster"), script),
            PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private static String exec(final List<String> command)
    {
        command.removeIf(ClassCache::isFlag);
        command.set(command.size() - 2, classes() + File.pathSeparator + command.get(command.size() - 2));
        return "exec '" + String.join("' '", command) + "'";
    }

    /**
     * Builds the release with a defect in one file of the engine.
     *
     * @param text occurs once in the file.
     * @return a class path.
     */
    static String withDefect(final String file, final String text, final String replacement) throws IOException
    {
        final Path release = classes();
        final Path source = release.resolveSibling("sources").resolve(ENGINE + file);
        final Path folder = Files.createTempDirectory(release.getParent(), "defect-");
        final Path changed = folder.resolve("source").resolve(source.getFileName());
        Files.createDirectories(changed.getParent());
        Files.writeString(changed, new SourceEdit(file, text, replacement).applyTo(Files.readString(source)));
        return compile(List.of(changed.getParent()), folder.resolve("classes"), release + File.pathSeparator) +
            File.pathSeparator + release;
    }

    private static void build(final Path root, final Path folder) throws IOException, InterruptedException
    {
        final Path sources = folder.resolve("sources");
        for (final String module : List.of("codecs", "node", "master", "replay-tools"))
        {
            copy(root, Path.of(module, "src", "main"), sources);
        }
        copy(root, Path.of("codecs", "src", "generator"), sources);
        for (final SourceEdit edit : EDITS)
        {
            final Path file = sources.resolve(edit.file());
            Files.writeString(file, edit.applyTo(Files.readString(file)));
        }
        final Path generated = Files.createDirectories(sources.resolve("generated"));
        final Path generator =
            compile(List.of(sources.resolve("codecs/src/generator")), folder.resolve("generator"), "");
        final String schemas = sources.resolve("codecs/src/main/sbe").toString();
        run(generator, "uk.co.real_logic.sbe.SbeTool", generated, schemas + "/muster.xml", schemas + "/samples.xml");
        run(generator, "io.muster.codecs.generator.FrameGenerator", generated,
            generated.toString(), schemas + "/muster.xml", schemas + "/samples.xml");
        compile(List.of(generated, sources.resolve("codecs/src/main"), sources.resolve("node"),
            sources.resolve("master"), sources.resolve("replay-tools")), folder.resolve("classes"), "");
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

    /** Runs a generator with the same properties as {@code generate.xml}. */
    private static void run(final Path generator, final String mainClass, final Path output, final String... arguments)
        throws IOException, InterruptedException
    {
        final List<String> command = JvmCommandLine.java(JvmCommandLine.quickStart(
            "-Dsbe.output.dir=" + output, "-Dsbe.target.language=Java",
            "-Dsbe.java.generate.interfaces=false", "-Dsbe.decode.unknown.enum.values=true",
            "-cp", generator + File.pathSeparator + System.getProperty("java.class.path")));
        command.add(mainClass);
        command.addAll(List.of(arguments));
        final Path log = output.resolveSibling("generator.log");
        final Process process = new ProcessBuilder(command).redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile())).start();
        if (process.waitFor() != 0)
        {
            throw new IllegalStateException(mainClass + " failed: " + Files.readString(log));
        }
    }

    /** @param classPath of classes that precede those of this process. */
    private static Path compile(final List<Path> folders, final Path target, final String classPath)
        throws IOException
    {
        final List<String> arguments = new ArrayList<>(List.of("-proc:none", "-nowarn", "-implicit:none", "-encoding",
            "UTF-8", "-cp", classPath + System.getProperty("java.class.path"),
            "-d", Files.createDirectories(target).toString()));
        for (final Path folder : folders)
        {
            try (Stream<Path> files = Files.walk(folder))
            {
                files.map(Path::toString).filter((name) -> name.endsWith(".java")).forEach(arguments::add);
            }
        }
        final ByteArrayOutputStream errors = new ByteArrayOutputStream();
        if (ToolProvider.getSystemJavaCompiler().run(null, errors, errors, arguments.toArray(String[]::new)) != 0)
        {
            throw new IllegalStateException("the next release does not compile: " + errors);
        }
        return target;
    }
}
