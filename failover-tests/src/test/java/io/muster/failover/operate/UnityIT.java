package io.muster.failover.operate;

import io.muster.failover.MusterProcess;
import io.muster.failover.fault.game.SampleCopies;
import io.muster.failover.sdk.Driver;
import io.muster.failover.sdk.ProcessDriver;
import io.muster.failover.sdk.Scenario;
import io.muster.failover.sdk.ScenarioRun;
import io.muster.failover.sdk.Sdks;
import io.muster.failover.shared.TavernJar;
import io.muster.node.Await;
import io.muster.operations.local.PortBlock;
import io.muster.server.project.Project;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * The package for Unity on Mono, with a stand-in for Unity's API. For a web build, Emscripten links the package's
 * library, and Chromium executes each of its calls.
 */
@Tag("engines")
class UnityIT
{
    private static final Path PACKAGE = Path.of(System.getProperty("muster.root"), "client/csharp");
    private static final Path MONO = Path.of(System.getenv().getOrDefault("MUSTER_TEST_MONO", "/usr/bin/mono"));

    @TempDir
    private static Path folder;
    private static Chromium browser;
    private static Operator operator;
    private static Path tavern;

    private final List<AutoCloseable> opened = new ArrayList<>();
    private Driver driver;
    private ConsoleTab tab;

    @BeforeAll
    static void build() throws IOException
    {
        Stream.of("dotnet", "emcc", "cc").forEach(MusterProcess::assumeInstalled);
        Sdks.assumeMono();
        browser = new Chromium();
        operator = new Operator(folder);
        operator.run("new my-game");
        final Path template =
            Project.of(folder.resolve("my-game"), folder.resolve("work"), false).build("", folder.resolve("my.jar"));
        tavern = TavernJar.writeTo(folder);
        final Sdks sdks = new Sdks(folder, operator, List.of(template, tavern), "dotnet", "mono");
        final String bridge = PACKAGE.resolve("Tests~/Unity/bridge.c").toString();
        run("cc", "-shared", "-fPIC", bridge, "-o", "bridge.so");
        run("emcc", bridge, "--js-library", PACKAGE.resolve("Unity/WebGL/Muster.jslib").toString(), "-sSINGLE_FILE",
            "-sALLOW_MEMORY_GROWTH", "-sEXPORTED_FUNCTIONS=_execute,_malloc,_free", "-o", "bridge.js");
        Files.copy(PACKAGE.resolve("Tests~/Unity/page.html"), folder.resolve("page.html"));
        assertTrue(sdks.isBuilt("dotnet"));
    }

    @AfterAll
    static void closeBrowser()
    {
        CloseHelper.close(browser);
    }

    @AfterEach
    void closeDrivers()
    {
        CloseHelper.closeAll(opened);
    }

    @Test
    void shouldPlayTheSampleInAWebBuildBesideTheEditor() throws IOException
    {
        try (PortBlock ports = PortBlock.claim(); OperatedServer server = new OperatedServer(folder.resolve("served")))
        {
            server.start("--first-port " + ports.port(0) + " --no-page ../my-game").awaitReady();
            final String url = "ws://127.0.0.1:" + ports.port(34) + "/";
            final Driver editor = start("editor", url);
            take("unity sample");
            awaitScreen(editor, ".* has arrived.*: 20@320,200");
            start("web", url);
            take("unity sample", "unity KeyDown RightArrow");
            awaitScreen(editor, ".*: 20@320,200.*: \\d+@640,200");
            take("unity KeyUp RightArrow", "unity loadScene", "unity scripts ~> 0", "unity sample");

            // PlayerPrefs has kept the seat.
            awaitScreen(driver, ".*: 20@320,200[^@]*: \\d+@640,200");
            take("unity log =>", "unity hasNewThreads => false");
        }
    }

    @Nested
    class OnACluster
    {
        private static PortBlock ports;

        @BeforeAll
        static void up() throws IOException
        {
            ports = PortBlock.claim();
            final Stream<String> patient = Operator.PATIENT.stream().filter((it) -> !it.contains("heartbeat"));
            final Stream<String> own = Stream.of("session.heartbeat=3s", "mail.url=print", "session.datagrams=true");
            operator.up(ports, Stream.concat(patient, own).toList(), tavern, TavernJar.writeSquareTo(folder),
                SampleCopies.writeTo(folder));
        }

        @AfterAll
        static void down()
        {
            CloseHelper.closeAll(operator::downIfUp, ports);
        }

        @Test
        void shouldPlayEachScenarioWithoutAThread() throws IOException
        {
            start("web", Sdks.webSocketUrl(operator.cluster()));
            for (final Scenario scenario : Scenario.all())
            {
                final boolean isForCSharp = scenario.marks().contains("cs") || scenario.marks().isEmpty();
                if (isForCSharp && !scenario.isLong() && !scenario.steps().contains("ada hasDatagrams ~> true"))
                {
                    scenario.play(List.of(driver), operator);
                }
            }
            take("ada lateToken => !TOKEN_EXPIRED", "unity log =>", "unity hasNewThreads => false",
                "unity usePool", "unity hasNewThreads ~> true");
        }

        @ParameterizedTest
        @ValueSource(strings = { "editor", "web" })
        void shouldPlayAndReconnectWithoutFrames(final String platform)
        {
            seat(platform);
            take("unity loadScene", "unity pause", "ada interrupt", "ada walk 3", "ada view ~> 0@3[SWORDS1]",
                "bob guest $new", "bob join $ada.code", "unity resume");
            expectPlay("0@4[SWORDS1] 1@0[]");
        }

        @ParameterizedTest
        @ValueSource(strings = { "quit", "recompile", "destroy" })
        void shouldPlayAndCloseWhileHandlersThrow(final String end)
        {
            seat("web");
            take("ada throwInHandlers");
            expectPlay("0@1[SWORDS1]");
            take("unity pause", "unity " + end, "ada awaitEnd => !NOT_LOGGED_IN", "unity log => room client",
                "unity hasHandlers => false");
            assertEquals(List.of(0, 0), tab.page.evaluate("[Object.keys(muster.links).length, muster.timer]"));
        }

        @Test
        void shouldCallEachHandlerAndReportEachEntityAfterAnException()
        {
            seat("editor");
            take("ada throwInHandlers", "ada watchGuests", "bob guest $new", "bob join $ada.code",
                "ada guestChanges ~> +0 +1", "ada throwInWatch => !RANGE", "ada guestChanges => +0 +1 +0 +1",
                "unity log => room");
        }

        @Test
        void shouldReturnFromPollWhileAHandlerIsSlowerThanTheGame()
        {
            seat("editor");
            take("ada walkInSlowHandler", "ada walk 1", "ada pause 2", "ada state => ONLINE", "ada closed =>");
        }

        @Test
        void shouldReconnectAndLogOutWhileTheStorageIsFull()
        {
            seat("editor");
            take("ada fillStorage", "ada interrupt", "ada state ~> ONLINE", "unity log => storage");
            expectPlay("0@1[SWORDS1]");
            take("ada logout", "ada ended => LOGGED_OUT");
        }

        @ParameterizedTest
        @ValueSource(strings = { "quit", "recompile" })
        void shouldLeaveNoClientAfterThePlayMode(final String end)
        {
            seat("editor");
            take("ada connectWhenClosed", "unity " + end, "unity scripts ~> 0", "unity stop");

            assertTrue(driver.execute("bob guest bob").contains("only while the game is playing"));
            take("unity scripts => 0", "unity hasHandlers => false");
        }

        @Test
        void shouldKeepTheSeatWhenATransportBreaksItsContract()
        {
            seatOnWrappedTransport();
            take("ada fault dispose", "ada interrupt", "ada cause ~> NONE", "ada state ~> ONLINE",
                "ada fault empty", "ada cause ~> FRAME_MALFORMED", "ada fault none");
            expectPlay("0@1[SWORDS1]");
        }

        @Test
        void shouldRefuseARoomWhoseTypesAreMalformed()
        {
            seatOnWrappedTransport();
            take("ada leave", "ada fault shape", "ada create => !TYPES_MISMATCH", "ada fault none", "ada create",
                "ada walk 1", "ada view ~> 0@1[SWORDS1]");
        }

        @Test
        void shouldAdvanceTheShownTickWhileTheStateIsUnchanged()
        {
            seatOnWrappedTransport();
            take("ada pause 2", "ada smooth 0");
            expectPlay("0@1[SWORDS1]");
            take("ada walk 1", "ada hasShownLaterTick => true");
        }

        @Test
        void shouldKeepTheSeatAfterWrongMessages()
        {
            seat("web");
            expectReconnect(bytesOf("cutOutput"), "FRAME_MALFORMED");
            expectReconnect("[]", "FRAME_MALFORMED");
            expectReconnect("Array(64).fill(7)", "FRAME_MALFORMED");
            expectReconnect("Array(2 ** 20 + 1)", "NONE");
            expectReconnect("'a text'", "NONE");
            expectReconnect(bytesOf("unknownClosing"), "9999");
            take("unity log =>");
            tab.page.evaluate("inject(" + bytesOf("deltaBeyondState") + ")");
            take("unity log -> $error");
            expectPlay("0@1[SWORDS1]");
        }

        @Test
        void shouldPlayAfterTheHeapHasGrown()
        {
            seat("web");
            assertEquals(0, tab.page.evaluate("() => { const old = HEAPU8; _malloc(old.length); return old.length; }"));
            expectPlay("0@1[SWORDS1]");
        }

        @Test
        void shouldReportAnAddressThatABrowserRefuses()
        {
            start("web", Sdks.webSocketUrl(operator.cluster()) + "#fragment");
            take("ada connect tcp://127.0.0.1:1 => !RANGE", "ada guest $new => !CONNECTION_FAILED");
        }

        /** Unity's linker descends from that of Mono, which here strips the SDK and the assembly with AES. */
        @ParameterizedTest
        @ValueSource(booleans = { true, false })
        void shouldPlayWhenStrippedAndNeedTheRulesForDatagrams(final boolean hasRules) throws IOException
        {
            final String url = Sdks.webSocketUrl(operator.cluster());
            final String rules = hasRules ? start("editor", url).execute("unity linkerRules") :
                Files.writeString(folder.resolve("empty.xml"), "<linker/>").toString();
            final String out = folder.resolve("stripped-" + hasRules).toString();
            run(MONO.resolveSibling("monolinker").toString(), "-c", "copy", "-p", "link", "System.Core", "-l", "none",
                "-d", MONO.resolveSibling("../lib/mono/4.5/Facades").toString(), "-x", rules, "-o", out,
                "-d", "dotnet/mono", "-p", "copy", "Muster.Driver", "-a", "dotnet/mono/Muster.Driver.dll");
            launch("MONO_PATH=" + out, out, url);

            assertEquals(hasRules, !driver.execute("seal 0-0-0-0-0-0-0-0-0-0-0-0-0 9").startsWith("!"));
            take("ada guest $new", "ada create");
            expectPlay("0@1[SWORDS1]");
            take("ada hasDatagrams ~> " + hasRules, "ada wasDisconnected => false", "unity log =>");
        }

        private void seat(final String platform)
        {
            start(platform, Sdks.webSocketUrl(operator.cluster()));
            take("ada guest $new", "ada create");
        }

        private void seatOnWrappedTransport()
        {
            start("web", Sdks.webSocketUrl(operator.cluster()));
            take("ada wrapTransport", "ada guest $new", "ada create");
        }

        private String bytesOf(final String verb)
        {
            return "[" + driver.execute("ada " + verb).replace(' ', ',') + "]";
        }

        private void expectReconnect(final String message, final String cause)
        {
            tab.page.evaluate("inject(" + message + ")");
            take("ada cause ~> " + cause, "ada state ~> ONLINE");
        }

        private void expectPlay(final String view)
        {
            take("ada walk 1", "ada view ~> " + view, "ada closed =>");
        }
    }

    private Driver start(final String platform, final String url)
    {
        launch("LD_PRELOAD=" + folder.resolve("bridge.so"), "dotnet/mono", url);
        if (platform.equals("web"))
        {
            final String port = driver.execute("unity web");
            tab = browser.open(folder.resolve("page.html").toUri() + "#" + port);
            opened.add(tab);
        }
        return driver;
    }

    private void launch(final String variable, final String build, final String url)
    {
        driver = new ProcessDriver("csu", new ProcessBuilder(
            "env", variable, MONO.toString(), build + "/Muster.Driver.dll", "--unity", url).directory(folder.toFile()));
        opened.add(driver);
    }

    private void take(final String... steps)
    {
        final ScenarioRun run = new ScenarioRun(driver, operator);
        for (final String step : steps)
        {
            assertTimeoutPreemptively(Duration.ofSeconds(2 * Operator.COMMAND_S), () -> run.take(step), step);
        }
    }

    private static void awaitScreen(final Driver game, final String pattern)
    {
        Await.until(Operator.COMMAND_S, () -> pattern + " in " + game.execute("unity screen"),
            () -> game.execute("unity screen").matches(pattern));
    }

    private static void run(final String... command)
    {
        final MusterProcess process = MusterProcess.start(folder, List.of(command)).awaitEnd(Operator.COMMAND_S);
        assertEquals(0, process.exitStatus(), process::text);
    }
}
