package io.muster.client;

import io.muster.client.fake.FakeServers;
import io.muster.client.fake.SimulatedClock;
import io.muster.codecs.Keyword;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A program for the first release runs on this SDK: as it was compiled then, and compiled again from its source. */
class ReleasedProgramTest
{
    private static final String RELEASE = "/released/022749e/";

    @TempDir
    static Path recompiled;

    private final FakeServers servers = new FakeServers(1);
    private final String address = "127.0.0.1:" + servers.nodes.get(0).address().tcpPort();
    private final SimulatedClock clock = new SimulatedClock();
    private final LongSupplier cycle = () ->
    {
        servers.poll(clock.cycle());
        return clock.nowNs();
    };

    static List<URL> builds() throws IOException
    {
        final Path source = recompiled.resolve("OldProgram.java");
        if (!Files.exists(source))
        {
            try (InputStream text = ReleasedProgramTest.class.getResourceAsStream(RELEASE + "OldProgram.java.txt"))
            {
                Files.copy(text, source);
            }
            final ByteArrayOutputStream errors = new ByteArrayOutputStream();
            assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, errors, "-proc:none",
                "-cp", System.getProperty("java.class.path"), source.toString()), errors::toString);
        }
        return List.of(ReleasedProgramTest.class.getResource(RELEASE + "old-program.jar"), recompiled.toUri().toURL());
    }

    @AfterEach
    void close()
    {
        servers.close();
    }

    @ParameterizedTest
    @MethodSource("builds")
    void shouldSearchWithWantedAndCallTheTapAndOnStartedAnew(final URL build) throws Exception
    {
        final Runnable forgetUsers = () ->
        {
            servers.users.clear();
            servers.nodes.get(0).cutAll();
        };

        assertEquals(List.of("sent Find 1", "received Found", "found 1", "anew USER_UNKNOWN"),
            call(build, "search", address, cycle, forgetUsers));
        assertEquals(List.of("map EQUAL " + Keyword.of("dust") + " 0", "elo RANGE 1 9", "ranked TAGGED 0 0"),
            servers.conditions);
    }

    @ParameterizedTest
    @MethodSource("builds")
    void shouldRunACrowd(final URL build) throws Exception
    {
        assertEquals(List.of("ok", "passed true", "players 4", "inputs true", "kills 1"),
            call(build, "crowd", address, cycle));
    }

    @ParameterizedTest
    @MethodSource("builds")
    void shouldPlayARoundWithTheSmallestBuffers(final URL build) throws Exception
    {
        assertEquals(List.of("moved true", "lost 0", "twice 0", "connect-four"), call(build, "play", address, cycle));
    }

    @ParameterizedTest
    @MethodSource("builds")
    void shouldKeepQuestionsAndSeats(final URL build) throws Exception
    {
        assertEquals(List.of("1 0 70 3 false true true", "1 9 true false"), call(build, "memory"));
    }

    private static Object call(final URL build, final String name, final Object... arguments) throws Exception
    {
        try (URLClassLoader loader = new URLClassLoader(new URL[]{ build }, Player.class.getClassLoader()))
        {
            return Stream.of(loader.loadClass("OldProgram").getMethods())
                .filter((method) -> method.getName().equals(name)).findAny().orElseThrow().invoke(null, arguments);
        }
    }
}
