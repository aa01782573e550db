package io.muster.game.jar;

import io.muster.game.GameType;
import io.muster.node.version.ZipFiles;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.spi.ToolProvider;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Builds the jar of an author from the source of the class {@code author.Toy}. */
final class ToyJar
{
    private ToyJar()
    {
    }

    static Path build(final Path folder, final String code) throws IOException
    {
        final Path classes = classesOf(folder);
        final Path source = Files.writeString(folder.resolve("Toy.java"), code);
        run("javac", "-proc:none", "-d", classes.toString(), "-cp", System.getProperty("java.class.path"),
            source.toString());
        final Path services = Files.createDirectories(classes.resolve("META-INF/services"));
        Files.writeString(services.resolve(GameType.class.getName()), "author.Toy$Type\n");
        Files.writeString(services.resolve("author.Toy$Rules"), "author.Toy$Classic\n");
        final Path jar = folder.resolve("toy.jar");
        run("jar", "--create", "--file", jar.toString(), "-C", classes.toString(), ".");
        return jar;
    }

    private static void add(final Path folder, final String path, final byte[] contents) throws IOException
    {
        final Path file = classesOf(folder).resolve(path);
        Files.createDirectories(file.getParent());
        Files.write(file, contents);
    }

    /** Adds the library of a class to the jars that are built in a folder. */
    static void addLibrary(final Path folder, final String className) throws IOException, ClassNotFoundException
    {
        final String jar = Class.forName(className).getProtectionDomain().getCodeSource().getLocation().toString();
        for (final Map.Entry<String, byte[]> file :
            ZipFiles.read(Path.of(URI.create(jar)), (path) -> path.matches("org/.*class"), 1 << 24).entrySet())
        {
            add(folder, file.getKey(), file.getValue());
        }
    }

    /** Writes a copy of a jar with the manifest of a new project, and returns the copy. */
    static Path withManifest(final Path jar, final Path copy)
    {
        final Map<String, byte[]> files = ZipFiles.read(jar, (path) -> true, 1 << 24);
        files.put("META-INF/MANIFEST.MF", "Multi-Release: true\n".getBytes(StandardCharsets.UTF_8));
        ZipFiles.write(copy, files);
        return copy;
    }

    private static Path classesOf(final Path folder) throws IOException
    {
        return Files.createDirectories(folder.resolve("classes"));
    }

    private static void run(final String tool, final String... arguments)
    {
        assertEquals(0, ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, arguments));
    }
}
