package io.muster.server.project;

import io.muster.node.NodeProgram;
import io.muster.node.disk.DurableFiles;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.operations.local.FileTrees;
import org.w3c.dom.Document;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;

/** Builds the jar of a project of {@code muster new}. Maven takes seconds to start, so only libraries require it. */
final class ProjectBuild
{
    private static final String PROCESSOR = "io.muster.game.typed.processor.RulesCompiler";
    private static final String HAS_LIBRARIES =
        "boolean(/project/dependencies/dependency[not(scope) or scope='compile' or scope='runtime'])";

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
     * Builds the jar, unless it is of these sources and of this build of the game API. Returns the jar.
     *
     * @throws CodedException BUILD_FAILED, after the compiler has printed its errors. The jar is then unchanged.
     */
    Path run(final ProjectFiles project) throws IOException
    {
        final Path jar = work.resolve("game.jar");
        final Path stamp = work.resolve("sources.txt");
        final String sources = fingerprint() + describe(Stream.of(classPath.split(File.pathSeparator)).map(Path::of));
        if (Files.exists(jar) && Files.exists(stamp) && Files.readString(stamp).equals(sources))
        {
            return jar;
        }
        Files.createDirectories(work);
        if (Boolean.parseBoolean(readPom(HAS_LIBRARIES)))
        {
            require(new ProcessBuilder("sh", "mvnw", "-q", "-B", "package", "-Dmaven.test.skip")
                .directory(root.toFile()).inheritIO().start().onExit().join().exitValue());
            final Path built = root.resolve("target/" + readPom("/project/artifactId") + ".jar");
            DurableFiles.write(jar, Files.readAllBytes(built));
        }
        else
        {
            final Path classes = compile(project);
            DurableFiles.write(jar, (out) -> pack(classes, out));
        }
        DurableFiles.write(stamp, sources);
        return jar;
    }

    private static String describe(final Stream<Path> files)
    {
        return files.map((file) -> file + " " + file.toFile().lastModified() + " " + file.toFile().length() + "\n")
            .collect(Collectors.joining());
    }

    private String readPom(final String expression) throws IOException
    {
        try
        {
            final DocumentBuilderFactory factory = DocumentBuilderFactory.newInstance();
            factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            final DocumentBuilder parser = factory.newDocumentBuilder();
            parser.setErrorHandler(new DefaultHandler());
            final Document document = parser.parse(pom.toFile());
            return XPathFactory.newInstance().newXPath().evaluate(expression, document).trim();
        }
        catch (final ParserConfigurationException | SAXException | XPathExpressionException ex)
        {
            throw ErrorCode.BUILD_FAILED.exception(pom + " is malformed: " + ex.getMessage(), ex);
        }
    }

    private Path compile(final ProjectFiles project) throws IOException
    {
        final JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        if (compiler == null)
        {
            throw ErrorCode.JAVA_UNUSABLE.exception(
                "this Java has no compiler; use a JDK, or serve a directory with the built jar");
        }
        final Path classes = work.resolve("classes");
        final Path resources = root.resolve("src/main/resources");
        FileTrees.delete(classes);
        Files.createDirectories(classes);
        for (final Path file : files(resources))
        {
            final Path copy = classes.resolve(resources.relativize(file));
            Files.createDirectories(copy.getParent());
            DurableFiles.copy(file, copy);
        }

        final List<String> arguments = new ArrayList<>(List.of(
            "-g", "-encoding", "UTF-8", "-processor", PROCESSOR, "-cp", classPath, "-d", classes.toString()));
        project.all("src/main/java").values().stream().map(Path::toString).filter((file) -> file.endsWith(".java"))
            .forEach(arguments::add);
        require(compiler.run(null, null, null, arguments.toArray(String[]::new)));
        return classes;
    }

    private static void require(final int exitStatus)
    {
        if (exitStatus != 0)
        {
            throw ErrorCode.BUILD_FAILED.exception("the build has failed, for the reason above");
        }
    }

    private static void pack(final Path classes, final OutputStream jar) throws IOException
    {
        try (JarOutputStream out = new JarOutputStream(jar))
        {
            for (final Path file : files(classes))
            {
                out.putNextEntry(new JarEntry(classes.relativize(file).toString()));
                out.write(Files.readAllBytes(file));
            }
        }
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
