package io.muster.game.jar;

import io.muster.game.GameType;
import io.muster.game.typed.processor.RulesCompiler;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Games that were compiled against each release. Beside each jar are its source, and the text that its rehearsal
 * returned with that release. None of these files is ever built or recorded again.
 */
class ReleasedJarsTest
{
    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"85d26fa", "25af58f2", "93ca4c75", "92ab0af9"})
    void shouldRehearseAGameAsItsReleaseDid(final String release) throws Exception
    {
        final List<GameType> types = GameJar.load(file(release, "roll.jar"), "the jar");

        assertEquals(Files.readString(file(release, "rehearsal.txt")), ((Supplier<?>)types.get(0)).get());
    }

    /** The jar contains the code that the annotation processor of the release generated. */
    @ParameterizedTest
    @CsvSource({"25af58f2, Tavern", "93ca4c75, Tavern", "93ca4c75, Market", "92ab0af9, Tavern", "92ab0af9, Market"})
    void shouldRehearseATypedGameAsItsReleaseDid(final String release, final String project) throws Exception
    {
        final Path jar = file(release, project.toLowerCase(Locale.ROOT) + ".jar");

        // The hash of the tavern's snapshot differs, since a new instance also notes the secrets that a join has dealt.
        assertEquals(Files.readString(file(release, project.toLowerCase(Locale.ROOT) + ".txt"))
            .replace("-949925435", "-1546662791"),
            rehearse(project, JarVersion.of(GameJar.load(jar, "the jar").get(0))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"93ca4c75", "92ab0af9"})
    void shouldCompileTheSourcesOfAProjectWithServices(final String release) throws Exception
    {
        Files.copy(file(release, "market/config/tuning.json"),
            Files.createDirectories(folder.resolve("muster/config")).resolve("tuning.json"));

        try (Stream<Path> sources = Files.list(file(release, "market/src/main/java/games/market")))
        {
            compileTyped(sources.sorted());
        }

        try (URLClassLoader loader = loader(getClass().getClassLoader(), folder))
        {
            // Today's rules also mark the version after which the steps of a document have only added fields.
            assertEquals(Files.readString(file(release, "market.txt"))
                .replace("version\":2}", "version\":2,\"$adds\":2}"), rehearse("Market", loader));
        }
    }

    private void compileTyped(final Stream<Path> sources) throws Exception
    {
        final Stream<String> options = Stream.of("-implicit:none",
            "-processor", RulesCompiler.class.getName(), "-d", folder.toString(),
            "-cp", locationOf(GameType.class) + File.pathSeparator + locationOf(DirectBuffer.class));
        assertEquals(0, ToolProvider.findFirst("javac").orElseThrow()
            .run(System.out, System.err, Stream.concat(options, sources.map(Path::toString)).toArray(String[]::new)));
    }

    private static Object rehearse(final String project, final ClassLoader loader) throws Exception
    {
        final String name = "games." + project.toLowerCase(Locale.ROOT) + "." + project + "Rehearsal";
        return ((Supplier<?>)loader.loadClass(name).getConstructor().newInstance()).get();
    }

    @Test
    void shouldCompileAndRehearseAGameOf85d26faWithTheApiAndAgronaAlone() throws Exception
    {
        final Path api = locationOf(GameType.class);
        final Path agrona = locationOf(DirectBuffer.class);
        compile("85d26fa", "-Xlint:all", api + File.pathSeparator + agrona);

        assertRehearses("85d26fa", ClassLoader.getPlatformClassLoader(), folder, api, agrona);
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "uses the missing io.muster.codecs.AttributeKind io.muster.game.Attribute.kind()",
        "uses the missing class io.muster.game.host.Repertoire",
        "io.muster.game.instance.InstanceCounters.outputsPressed",
        "does not implement long io.muster.game.Stage.tick()" })
    void shouldRefuseAJarThatDoesNotLinkAndNameTheReason(final String reason) throws Exception
    {
        final Path jar = file("022749e", "unbridged.jar");

        final CodedException refusal = assertThrows(CodedException.class, () -> new GameJar(jar));

        assertEquals(ErrorCode.GAME_JAR_UNUSABLE, refusal.error());
        assertTrue(refusal.getMessage().contains(reason), refusal::getMessage);
    }

    @ParameterizedTest
    @ValueSource(strings = {"uses the missing ", "Build the game against this version"})
    void shouldRefuseAJarThatUsesTheApiOf022749e(final String part) throws Exception
    {
        final Path jar = file("022749e", "roll.jar");

        final CodedException refusal = assertThrows(CodedException.class, () -> new GameJar(jar));

        assertEquals(ErrorCode.GAME_JAR_UNUSABLE, refusal.error());
        assertTrue(refusal.getMessage().contains(part), refusal::getMessage);
    }

    @Test
    void shouldCheckTheJarOfAGameOnTheClassPath() throws Exception
    {
        final Path jar = Files.copy(file("85d26fa", "roll.jar"), folder.resolve("roll.jar"));
        final Path unbridged = Files.copy(jar, folder.resolve("unbridged.jar"));
        try (FileSystem from = FileSystems.newFileSystem(file("022749e", "unbridged.jar"));
            FileSystem to = FileSystems.newFileSystem(unbridged))
        {
            Files.copy(from.getPath("author/Unbridged.class"), to.getPath("author/Unbridged.class"));
        }

        try (URLClassLoader good = loader(getClass().getClassLoader(), jar);
            URLClassLoader bad = loader(getClass().getClassLoader(), unbridged))
        {
            assertTrue(GameJarLoader.onClassPath(good).stream().anyMatch((type) -> type.name().equals("roll")));
            final String message =
                assertThrows(CodedException.class, () -> GameJarLoader.onClassPath(bad)).getMessage();
            assertTrue(message.contains("Attribute.kind()"), message);
        }
    }

    private void compile(final String release, final String lint, final String classPath) throws URISyntaxException
    {
        assertEquals(0, ToolProvider.findFirst("javac").orElseThrow().run(System.out, System.err, "-proc:none",
            "-Werror", lint, "-d", folder.toString(), "-cp", classPath, file(release, "Roll.java").toString()));
    }

    private static void assertRehearses(final String release, final ClassLoader parent, final Path... classPath)
        throws Exception
    {
        try (URLClassLoader loader = loader(parent, classPath))
        {
            final Supplier<?> type = (Supplier<?>)loader.loadClass("author.Roll$Type").getConstructor().newInstance();
            // A game that is compiled today gets a leave for the seat that it has released.
            assertEquals(Files.readString(file(release, "rehearsal.txt"))
                .replace("8 0 1 LEFT", "7 0 2 RELEASED\n7 1 2 RELEASED\n8 0 1 LEFT"), type.get());
        }
    }

    private static URLClassLoader loader(final ClassLoader parent, final Path... classPath) throws IOException
    {
        final URL[] urls = new URL[classPath.length];
        for (int i = 0; i < urls.length; i++)
        {
            urls[i] = classPath[i].toUri().toURL();
        }
        return new URLClassLoader(urls, parent);
    }

    private static Path locationOf(final Class<?> type) throws URISyntaxException
    {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    }

    private static Path file(final String release, final String name) throws URISyntaxException
    {
        return Path.of(ReleasedJarsTest.class.getResource("/releases/" + release + "/" + name).toURI());
    }
}
