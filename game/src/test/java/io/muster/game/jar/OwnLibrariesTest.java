package io.muster.game.jar;

import io.muster.game.GameType;
import io.muster.game.runner.GameLogs;
import io.muster.node.version.ZipFiles;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleUnaryOperator;
import java.util.function.Function;
import java.util.stream.IntStream;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The same classes with SLF4J, in the jar of an old version and in a new jar that no compiler of Muster has seen. */
class OwnLibrariesTest
{
    private static final String SOURCE = """
        package author;
        import io.muster.game.*;
        import java.util.*;
        import java.util.function.*;
        import java.util.stream.*;
        import org.slf4j.*;
        public class Toy
        {
            public static class Type implements GameType, Function<String, Object>
            {
                public String name() { return "toy"; }
                public int seatsMax() { return 2; }
                public Game newGame() { return (stage) -> { }; }
                public Object apply(String order) { return obey(order); }
            }
            static class Age { static String get() { return "newer"; } }
            static Object obey(String order)
            {
                Logger log = LoggerFactory.getLogger(Toy.class);
                switch (order)
                {
                    case "call": return (DoubleUnaryOperator)(x) -> Math.sin(x) * Math.pow(0.99, x) + Math.exp(-x);
                    case "reference": return (DoubleUnaryOperator)Math::cos;
                    case "random": return java.util.random.RandomGenerator.of("L64X128MixRandom").getClass();
                    case "providers":
                        return ServiceLoader.load(org.slf4j.spi.SLF4JServiceProvider.class).stream().count();
                    case "age": return Age.get();
                    case "node": return org.HdrHistogram.Histogram.class;
                    case "system": Stream.of("a.Hall").map(System::getLogger).forEach((it) ->
                        it.log(System.Logger.Level.INFO, "{0} enters", "Ann")); return null;
                    case "jul":
                        var jul = Stream.of("a.Gate").map(java.util.logging.Logger::getLogger).findAny().get();
                        jul.getParent().getHandlers()[0].setLevel(java.util.logging.Level.ALL);
                        jul.setLevel(java.util.logging.Level.ALL);
                        jul.fine("hidden");
                        jul.log(java.util.logging.Level.WARNING, "{0} knocks", "A\\nnn");
                        java.util.logging.Logger.getGlobal().severe(() -> "shut");
                        java.util.logging.Logger.getAnonymousLogger(null).info("it's open");
                        return null;
                    case "global": return java.util.logging.Logger.getGlobal();
                }
                Exception thrown = new Exception("lost");
                thrown.setStackTrace(new StackTraceElement[0]);
                log.debug("hidden {}", 1);
                log.info("{} has {} of {}", "Ann", new int[]{ 1, 2 }, 3);
                log.warn(new org.slf4j.helpers.BasicMarkerFactory().getMarker("m"), "{} fell", "Bob", thrown);
                log.error("{}", thrown);
                log.atInfo().addKeyValue("gold", 7).log("sold");
                log.atDebug().log("hidden");
                return List.of(log.isDebugEnabled(), log.isInfoEnabled());
            }
        }
        """;

    private static Path releasedJar;
    private static Path newJar;
    private static GameType released;
    private static GameType today;

    private final List<String> lines = new ArrayList<>();

    @BeforeAll
    static void build(@TempDir final Path folder) throws IOException, ClassNotFoundException
    {
        ToyJar.addLibrary(folder, "org.slf4j.Logger");
        releasedJar = Files.move(ToyJar.build(folder, SOURCE), folder.resolve("released.jar"));
        final Map<String, byte[]> files = ZipFiles.read(releasedJar, (path) -> true, 1 << 24);
        files.put("META-INF/versions/11/author/Toy$Age.class", files.get("author/Toy$Age.class"));
        files.put("author/Toy$Age.class", new String(files.get("author/Toy$Age.class"), ISO_8859_1)
            .replace("newer", "older").getBytes(ISO_8859_1));
        ZipFiles.write(releasedJar, files);
        newJar = ToyJar.withManifest(releasedJar, folder.resolve("new.jar"));
        released = GameJar.load(releasedJar, "the old version").get(0);
        today = new GameJar(newJar).types().get(0);
    }

    @Test
    void shouldSeeOnlyTheJdkTheApiAndAgronaBesideTheJar() throws ClassNotFoundException
    {
        final ClassLoader loader = JarVersion.of(today);

        assertSame(loader, loader.loadClass("org.slf4j.Logger").getClassLoader());
        for (final Class<?> shared : List.of(java.sql.Date.class, GameType.class, org.agrona.BitUtil.class))
        {
            assertSame(shared, loader.loadClass(shared.getName()));
        }
        for (final Class<?> hidden : List.of(Test.class, GameJar.class, io.muster.codecs.Keyword.class))
        {
            assertThrows(ClassNotFoundException.class, () -> loader.loadClass(hidden.getName()));
        }
    }

    @Test
    void shouldFindOnlyItsOwnResourcesAndProvidersAndThoseOfTheJdk() throws IOException
    {
        final ClassLoader loader = JarVersion.of(today);

        assertNull(loader.getResource("log4j2.component.properties"));
        assertNotNull(loader.getResource("java/lang/String.class"));
        assertEquals(1, Collections.list(loader.getResources("META-INF/services/" + GameType.class.getName())).size());
        assertEquals(0L, obey(newJar, "providers"));
        assertEquals(1L, obey(released, "providers"));
        assertTrue(obey(newJar, "random").toString().endsWith("L64X128MixRandom"));
    }

    @Test
    void shouldGiveAnOldVersionTheLibrariesOfTheNode()
    {
        assertSame(org.HdrHistogram.Histogram.class, obey(released, "node"));
        assertEquals(List.of(false, false), obey(released, "slf4j"));
    }

    @Test
    void shouldNameIgnoredClassesOfNewerJavaVersions()
    {
        assertTrue(LibraryWarnings.of(releasedJar).get(0).contains("Multi-Release: true"));
        assertEquals(List.of(), LibraryWarnings.of(newJar));
    }

    @Test
    void shouldNameAClassThatOnlyTheNodeHas()
    {
        final String warning = LibraryWarnings.ofMissing(newJar, List.of("author.Toy$Type")).orElseThrow();

        assertTrue(warning.contains("use: org.HdrHistogram.Histogram;"), warning);
        assertThrows(NoClassDefFoundError.class, () -> obey(today, "node"));
    }

    /** A closed loader defines no further class. */
    @Test
    void shouldPreloadOnlyTheClassesOfLibrariesThatTheGameCanReach() throws ClassNotFoundException
    {
        final List<GameType> types = new GameJar(newJar).types();
        final JarVersion loader = JarVersion.of(types.get(0));

        JarVersion.preloadLibraries(types);
        loader.close();

        assertSame(loader, loader.loadClass("org.slf4j.helpers.BasicMarker").getClassLoader());
        assertThrows(IllegalStateException.class, () -> loader.loadClass("org.slf4j.helpers.CheckReturnValue"));
    }

    @Test
    void shouldRunTheNewerClassOfAMultiReleaseJar()
    {
        assertEquals("newer", obey(today, "age"));
        assertEquals("older", obey(released, "age"));
    }

    @Test
    void shouldComputeWithStrictMathUnlessTheVersionIsOld()
    {
        assertSameResults((x) -> StrictMath.sin(x) * StrictMath.pow(0.99, x) + StrictMath.exp(-x), today, "call");
        assertSameResults(StrictMath::cos, today, "reference");
        assertSameResults((x) -> Math.sin(x) * Math.pow(0.99, x) + Math.exp(-x), released, "call");
        assertSameResults(Math::cos, released, "reference");
    }

    @Test
    void shouldPassTheLinesOfBothKindsOfLoggerToTheLogOfTheThread()
    {
        obey(today, "system");

        assertEquals(List.of(false, true), obey(today, "slf4j"));
        assertEquals(List.of("INFO Hall: Ann enters", "INFO Toy: Ann has [1, 2] of 3", "WARN Toy: Bob fell",
            "\tjava.lang.Exception: lost", "ERROR Toy: {}", "\tjava.lang.Exception: lost", "INFO Toy: gold=7 sold"),
            lines);
    }

    @Test
    void shouldPassTheLinesOfJavaUtilLoggingUnlessTheVersionIsOld()
    {
        obey(today, "jul");

        assertEquals(List.of("WARN Gate: A\\nnn knocks", "ERROR global: shut", "INFO global: it's open"), lines);
        assertNull(java.util.logging.LogManager.getLogManager().getLogger("a.Gate"));
        assertSame(java.util.logging.Logger.getGlobal(), obey(released, "global"));
    }

    private void assertSameResults(final DoubleUnaryOperator expected, final GameType type, final String order)
    {
        final DoubleUnaryOperator actual = (DoubleUnaryOperator)obey(type, order);

        IntStream.range(0, 1_000).forEach((i) ->
            assertEquals(expected.applyAsDouble(i * 0.1), actual.applyAsDouble(i * 0.1), order + " " + i));
    }

    @SuppressWarnings("unchecked")
    private Object obey(final GameType type, final String order)
    {
        return GameLogs.call((isWarning, line) -> line.lines().forEach(lines::add),
            () -> ((Function<String, Object>)type).apply(order));
    }

    /** As a tool reads a jar, so with the context class loader of the jar. */
    private Object obey(final Path jar, final String order) throws IOException
    {
        return GameJar.read(jar, (type) -> obey(type, order)).get(0);
    }
}
