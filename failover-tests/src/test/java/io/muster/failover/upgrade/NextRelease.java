package io.muster.failover.upgrade;

import io.muster.codecs.MessageHeaderEncoder;
import io.muster.console.Muster;
import io.muster.master.MasterMemory;
import io.muster.node.BuildVersion;
import io.muster.node.machine.ClassCache;
import io.muster.operations.local.JvmCommandLine;
import io.muster.operations.local.ProcessKind;
import org.agrona.IoUtil;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

import static io.muster.codecs.frame.MusterFrames.FRAMES;

/**
 * The next release of the master: the present sources with a later schema. It has a command, fields and an index that
 * exist only here. Their code has no conditions but those that a real release needs.
 */
public final class NextRelease
{
    /** The version of the release: the next minor version. */
    public static final String VERSION = Pattern.compile("\\.(\\d+)\\..*").matcher(BuildVersion.NAME)
        .replaceFirst((minor) -> "." + (Integer.parseInt(minor.group(1)) + 1) + ".0");

    /** Its feature level. */
    public static final int LEVEL = MessageHeaderEncoder.SCHEMA_VERSION + 1;

    /** The template id of its new command, which a node may send: an id that the schema does not use. */
    static final int SAMPLE_COMMAND = IntStream.iterate(200, (id) -> id + 1)
        .filter((id) -> FRAMES.flowOf(id) == null).findFirst().orElseThrow();

    private static Path classes;

    private NextRelease()
    {
    }

    /** Returns the directory of the project. */
    static Path root()
    {
        return Path.of(System.getProperty("muster.root", "..")).toAbsolutePath().normalize();
    }

    /** Returns the classes of the release, which belong before those of the present one on a class path. */
    public static synchronized Path classes()
    {
        if (classes == null)
        {
            try
            {
                final Path folder = folder();
                if (Files.notExists(folder.resolve("complete")))
                {
                    IoUtil.delete(folder.toFile(), true);
                    build(folder);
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
        final List<String> flags = JvmCommandLine.quickStart("-Xmx512m", MasterMemory.jvmFlag());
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

    /** Builds the release with a defect in one file of the master, and returns its class path. */
    static String withDefect(final NextReleaseDefect defect) throws IOException
    {
        final Path release = classes();
        final Path source = defect.edit.fileIn(release.resolveSibling("sources").resolve("master"));
        final Path folder = Files.createTempDirectory(release.getParent(), "defect-");
        final Path changed = folder.resolve("source").resolve(source.getFileName());
        Files.createDirectories(changed.getParent());
        defect.edit.apply(source, changed);
        return compile(List.of(changed.getParent()), folder.resolve("classes"), release + File.pathSeparator) +
            File.pathSeparator + release;
    }

    private static void build(final Path folder) throws IOException, InterruptedException
    {
        final Path sources = folder.resolve("sources");
        NextReleaseSources.write(root(), sources);
        final Path generated = Files.createDirectories(sources.resolve("generated"));
        final Path generator =
            compile(List.of(sources.resolve("codecs/src/generator")), folder.resolve("generator"), "");
        final String schemas = sources.resolve("codecs/src/main/sbe").toString();
        run(generator, "uk.co.real_logic.sbe.SbeTool", generated, schemas + "/muster.xml", schemas + "/samples.xml");
        run(generator, "io.muster.codecs.generator.FrameGenerator", generated,
            generated.toString(), schemas + "/muster.xml", schemas + "/samples.xml");
        NextReleaseSources.fillNewFields(generated);
        compile(List.of(generated, sources.resolve("codecs/src/main"), sources.resolve("node"),
            sources.resolve("master"), sources.resolve("replay-tools")), folder.resolve("classes"), "");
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
