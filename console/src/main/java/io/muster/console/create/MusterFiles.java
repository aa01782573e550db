package io.muster.console.create;

import io.muster.node.BuildVersion;
import io.muster.node.disk.DurableFiles;
import io.muster.node.disk.FileTrees;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import java.util.zip.CRC32;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * The files that a project gets from this Muster: in {@code lib} the game API as a Maven repository and the package of
 * the SDK for TypeScript, and the wrapper of Maven. With them a clone of the project builds without Muster.
 */
final class MusterFiles
{
    static final String API = "muster-game-api";
    static final String GODOT_ADD_ON = "godot/addons/muster";

    private static final String REPOSITORY = "io/muster/" + API;
    private static final String WRAPPER = ".mvn/wrapper/maven-wrapper.properties";
    private static final List<String> PARTS = List.of(".jar", "-sources.jar", "-javadoc.jar");

    /** The checkout or the unpacked archive from which this command runs. */
    final Path home;
    /** The version in the project. Maven and npm cache a version, so each build between releases gets its own. */
    final String version;

    MusterFiles(final Path home) throws IOException
    {
        this.home = home;
        final CRC32 sum = new CRC32();
        sum.update(api(".jar"));
        sum.update(sdk());
        version = BuildVersion.NAME.replace("SNAPSHOT", String.format(Locale.ROOT, "dev%08x", sum.getValue()));
    }

    static Path homeOfThisProcess()
    {
        return Path.of(System.getProperty("muster.root", "."));
    }

    void writeApi(final Path root) throws IOException
    {
        final String name = "lib/" + REPOSITORY + "/" + version + "/" + API + "-" + version;
        for (final String part : PARTS)
        {
            write(root.resolve(name + part), api(part));
        }
        write(root.resolve(name + ".pom"),
            new String(api(".pom"), UTF_8).replace(BuildVersion.NAME, version).getBytes(UTF_8));
    }

    /** True if a project has the game API of any version. */
    static boolean areIn(final Path root)
    {
        return Files.exists(root.resolve("lib/" + REPOSITORY));
    }

    void writeSdk(final Path root) throws IOException
    {
        write(root.resolve("lib/" + sdkName()), sdk());
    }

    /** Replaces the scripts. Godot's files with their ids stay, since scenes refer to those ids. */
    void writeGodotAddOn(final Path root) throws IOException
    {
        final Path client = home.resolve("client");
        for (final Path file : GameProject.filesIn(client.resolve(GODOT_ADD_ON)))
        {
            if (file.toString().endsWith(".gd"))
            {
                write(root.resolve(client.relativize(file)), Files.readAllBytes(file));
            }
        }
    }

    String sdkName()
    {
        return "muster-client-" + version + ".tgz";
    }

    /** Adds the wrapper of Maven. */
    void writeWrapper(final Path root) throws IOException
    {
        for (final String file : List.of(WRAPPER, "mvnw", "mvnw.cmd"))
        {
            write(root.resolve(file), Files.readAllBytes(home.resolve(file)));
        }
        root.resolve("mvnw").toFile().setExecutable(true);
    }

    /** Deletes the API and the packed SDK of other versions. */
    void deleteOthers(final Path root) throws IOException
    {
        try (Stream<Path> files =
            Stream.concat(Files.list(root.resolve("lib")), Files.list(root.resolve("lib/" + REPOSITORY))))
        {
            for (final Path file : files.toList())
            {
                final String name = file.getFileName().toString();
                if (file.getParent().endsWith(API) ? !name.equals(version) : !name.equals(sdkName()) &&
                    name.matches("muster-client-\\d.*\\.tgz"))
                {
                    FileTrees.delete(file);
                }
            }
        }
    }

    private byte[] api(final String part) throws IOException
    {
        return read(API + "-" + BuildVersion.NAME + part, "sdk/maven/" + REPOSITORY + "/" + BuildVersion.NAME,
            "game-api/target");
    }

    private byte[] sdk() throws IOException
    {
        return read("muster-client-" + BuildVersion.NAME + ".tgz", "sdk", "client/target");
    }

    private byte[] read(final String name, final String inArchive, final String inCheckout) throws IOException
    {
        return Files.readAllBytes(Stream.of(inArchive, inCheckout).map((it) -> home.resolve(it).resolve(name))
            .filter(Files::exists).findFirst().orElseThrow(() -> new NoSuchFileException(name + " in " + home)));
    }

    static void write(final Path file, final byte[] content) throws IOException
    {
        DurableFiles.createDirectories(file.getParent());
        DurableFiles.write(file, content);
    }
}
