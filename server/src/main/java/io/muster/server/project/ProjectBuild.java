package io.muster.server.project;

import io.muster.node.NodeProgram;
import io.muster.node.disk.DurableFiles;
import io.muster.node.disk.FileTrees;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.version.ZipFiles;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;

import static io.muster.server.project.BuildTool.require;
import static io.muster.server.project.JoinedJar.SERVICES;
import static io.muster.server.project.JoinedJar.filesOf;
import static io.muster.server.project.JoinedJar.linesOf;
import static io.muster.server.project.JoinedJar.textOf;

/**
 * Builds the jar of a project of {@code muster new}. Maven takes seconds to start, so it only collects the libraries,
 * once for each change of the pom. A project with libraries and a build of its own is always built by Maven.
 */
final class ProjectBuild
{
    private final Path root;
    private final Path pom;
    private final Path work;
    private final String classPath = new NodeProgram("", new TreeSet<>(List.of("muster-game-api", "agrona")))
        .select(System.getProperty("java.class.path"));

    /** @param work a directory for the classes and the jar. */
    ProjectBuild(final Path root, final Path work)
    {
        this.root = root;
        this.work = work;
        pom = root.resolve("pom.xml");
    }

    /** Returns a text that changes when a source is saved, added or removed. */
    String fingerprint()
    {
        return fingerprint(Stream.of(pom), List.of(root.resolve("src/main")));
    }

    /** Returns the same for some files, and for the contents of folders. */
    static String fingerprint(final Stream<Path> files, final List<Path> folders)
    {
        try
        {
            final List<Path> all = new ArrayList<>(files.toList());
            for (final Path folder : folders)
            {
                all.addAll(files(folder));
            }
            return describe(all.stream());
        }
        catch (final IOException | UncheckedIOException ex)
        {
            // An editor replaces a file. The next look finds the result.
            return "";
        }
    }

    /**
     * Builds the jar, unless it is of these sources, this Java and this build of the game API. Returns the jar.
     *
     * @throws CodedException BUILD_FAILED, after the compiler has printed its errors. The jar is then unchanged.
     */
    Path run(final ProjectFiles project) throws IOException
    {
        final Path jar = work.resolve("game.jar");
        final Path stamp = work.resolve("sources.txt");
        final String sources = fingerprint() + Runtime.version().feature() + "\n" +
            describe(Stream.of(classPath.split(File.pathSeparator)).map(Path::of));
        if (Files.exists(jar) && Files.exists(stamp) && Files.readString(stamp).equals(sources))
        {
            return jar;
        }
        Files.createDirectories(work);
        if (!Files.exists(pom) && Files.isDirectory(pom.resolveSibling("src/main")))
        {
            throw ErrorCode.BUILD_FAILED.exception("the project has src/main, but no pom.xml and no Gradle build");
        }
        if (!Files.exists(pom))
        {
            // A project may have only engine servers.
            ZipFiles.write(jar, Map.of());
            return jar;
        }
        final ProjectPom model = new ProjectPom(pom);
        if (model.hasLibraries() && model.needsMaven())
        {
            DurableFiles.write(jar, Files.readAllBytes(runMaven(model)));
        }
        else
        {
            final Path libraries = model.hasLibraries() ? libraries(model) : null;
            final JoinedJar joined = new JoinedJar();
            joined.add(compile(project, model, libraries));
            if (libraries != null)
            {
                joined.add(libraries);
            }
            joined.write(jar, model.isMultiRelease());
        }
        DurableFiles.write(stamp, sources);
        return jar;
    }

    private static String describe(final Stream<Path> files)
    {
        return files.map((file) -> file + " " + file.toFile().lastModified() + " " + file.toFile().length() + "\n")
            .collect(Collectors.joining());
    }

    private Path runMaven(final ProjectPom model) throws IOException
    {
        BuildTool.MAVEN.run(root, "-q", "-B", "package", "-Dmaven.test.skip");
        return root.resolve("target/" + model.artifactId() + ".jar");
    }

    /** Returns a jar with the files that Maven adds to those of the project. */
    private Path libraries(final ProjectPom model) throws IOException
    {
        final Path jar = work.resolve("libraries.jar");
        final Path stamp = work.resolve("libraries-pom.xml");
        final byte[] resolved = Files.readAllBytes(pom);
        if (!Files.exists(jar) || !Files.exists(stamp) || !Arrays.equals(Files.readAllBytes(stamp), resolved))
        {
            DurableFiles.delete(stamp);
            final Map<String, byte[]> files = filesOf(runMaven(model));
            filesOf(root.resolve("target/" + ProjectPom.WITHOUT_LIBRARIES + ".jar")).forEach((path, own) ->
                files.computeIfPresent(path, (same, all) -> path.startsWith(SERVICES) ? without(all, own) : null));
            files.remove(JarFile.MANIFEST_NAME);
            ZipFiles.writeQuickly(jar, files);
            DurableFiles.write(stamp, resolved);
        }
        return jar;
    }

    /** Returns the lines of a list of providers that another list lacks, or null. */
    private static byte[] without(final byte[] list, final byte[] other)
    {
        final List<String> removed = linesOf(other).toList();
        final byte[] rest = textOf(linesOf(list).filter((line) -> !removed.contains(line)));
        return rest.length == 0 ? null : rest;
    }

    /** @param libraries may be null. */
    private Path compile(final ProjectFiles project, final ProjectPom model, final Path libraries) throws IOException
    {
        final Path classes = work.resolve("classes");
        final List<String> arguments = new ArrayList<>(List.of(
            "-g", "-encoding", "UTF-8", "-processor", ProjectPom.PROCESSOR, "-d", classes.toString(),
            "-cp", libraries == null ? classPath : classPath + File.pathSeparator + libraries));
        project.all("src/main/java").values().stream().map(Path::toString).filter((file) -> file.endsWith(".java"))
            .forEach(arguments::add);
        if (model.release() < Runtime.version().feature())
        {
            arguments.addAll(List.of("--release", String.valueOf(model.release())));
        }
        require(runCompiler(arguments, classes));
        return classes;
    }

    /** Compiles into a folder that has only the resources. Returns the exit status. */
    private int runCompiler(final List<String> arguments, final Path classes) throws IOException
    {
        final JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        if (compiler == null)
        {
            throw ErrorCode.JAVA_UNUSABLE.exception(
                "this Java has no compiler; use a JDK, or serve a directory with the built jar");
        }
        final Path resources = root.resolve("src/main/resources");
        FileTrees.delete(classes);
        Files.createDirectories(classes);
        for (final Path file : files(resources))
        {
            final Path copy = classes.resolve(resources.relativize(file));
            Files.createDirectories(copy.getParent());
            DurableFiles.copy(file, copy);
        }
        return compiler.run(null, null, System.err, arguments.toArray(String[]::new));
    }

    /** Editors keep their locks and unsaved changes in files whose names begin with a dot. */
    static List<Path> files(final Path folder) throws IOException
    {
        try (Stream<Path> files =
            Files.isDirectory(folder) ? Files.walk(folder, FileVisitOption.FOLLOW_LINKS) : Stream.empty())
        {
            return files.filter((file) -> Files.isRegularFile(file) && !file.getFileName().toString().startsWith("."))
                .sorted().toList();
        }
    }
}
