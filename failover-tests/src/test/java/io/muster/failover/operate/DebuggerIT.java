package io.muster.failover.operate;

import com.sun.jdi.request.EventRequest;
import io.muster.failover.MusterProcess;
import io.muster.node.Await;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Breakpoints in {@code muster dev} and in replays. {@code -Dhold.seconds=600} makes the holds longer. */
@Tag("browser")
@Tag("server")
class DebuggerIT
{
    /** Longer than each watchdog, lease and grace time. */
    private static final long HOLD_MS = TimeUnit.SECONDS.toMillis(Long.getLong("hold.seconds", 70));
    private static final String GAME = "games.mygame.MyGame";
    private static final String SERVICE = "games.mygame.Meta";
    /** The short pauses of so many steps add up to more than the time of a call. */
    private static final int STEPS = 60;

    @TempDir
    private Path folder;
    private int port;

    @Test
    @Timeout(value = 40, unit = TimeUnit.MINUTES)
    void shouldKeepTheGameAndTheSeatAtBreakpoints() throws Exception
    {
        MusterProcess.assumeInstalled("npm");
        try (DevProject project = new DevProject(folder))
        {
            port = project.ports.adminPort() + 2;
            final String url = project.start("--debug=" + port, "my-game");
            try (Chromium browser = new Chromium(); ConsoleTab ann = browser.open(url))
            {
                ann.enter("name", "Ann").expect("#things", "20");
                try (Debugger debugger = new Debugger(port).breakAt(GAME, "join", EventRequest.SUSPEND_EVENT_THREAD))
                {
                    ann.click("#create");
                    assertEquals("0", debugger.awaitStop().variable("seat"));
                    Await.delay(HOLD_MS);
                }
                ann.page.locator("#leave").waitFor();
                holdAMove(ann);
                // The move may have picked up a coin.
                stepThroughACall(ann, EventRequest.SUSPEND_ALL, "claimDaily", "#shop button", "3\\d coins");
                stepThroughACall(ann, EventRequest.SUSPEND_EVENT_THREAD, "buy", "#shop button + button", "2 cap");

                new Operator(folder).run("account grant Ann coins=1000 --reason test --data my-game/.muster");
                ann.expect("#coins", "Coins: 10\\d\\d");
            }
            assertFalse(project.dev.err().matches("(?s).*M0(117|121|860).*"), project.dev::text);
            final String call = project.lastCallOf("Ann");
            project.stop();
            replay(call);
            stopWhileHeld(project);
        }
    }

    private void stopWhileHeld(final DevProject project)
    {
        project.start("--debug=" + port, "my-game", "--no-page");
        new Operator(folder).run("account grant Ann pearls=7 --reason test --data my-game/.muster");
        final List<ProcessHandle> server = project.dev.process().children().toList();
        new Debugger(port).suspendAll();
        project.stop();
        server.forEach((it) -> it.onExit().join());

        project.start("my-game", "--no-page");
        assertTrue(new Operator(folder).run("account ledger Ann --data my-game/.muster").contains("pearls"));
    }

    private void holdAMove(final ConsoleTab ann) throws Exception
    {
        try (Debugger debugger = new Debugger(port).breakAt(GAME, "move", EventRequest.SUSPEND_ALL))
        {
            ann.page.keyboard().down("ArrowLeft");
            assertEquals("-1", debugger.awaitStop().variable("dx"));
            ann.page.keyboard().up("ArrowLeft");
            Await.delay(HOLD_MS / 3); // The drill serve-paused stops all threads of a server for longer.
        }
        ann.expect("#notice", "^$");
    }

    private void stepThroughACall(
        final ConsoleTab ann, final int policy, final String method, final String button, final String things)
        throws Exception
    {
        ann.page.evaluate("() => document.getElementById('notice').textContent = ''");
        try (Debugger debugger = new Debugger(port).breakAt(SERVICE, method, policy))
        {
            ann.click(button);
            debugger.awaitStop();
            for (int i = 0; i < STEPS; i++)
            {
                debugger.step();
                Await.delay(250);
            }
        }
        ann.expect("#notice", "^You ").expect("#things", things);
    }

    private void replay(final String call) throws Exception
    {
        // There is only this instance, so the player has had one seat throughout.
        assertEquals(2, new Operator(folder).run("replay instance my-game/.muster/game-1").lines().count());
        final String instance = "replay instance my-game/.muster/game-1 --instance 1 --debug=" + port;
        assertEquals("0", stopIn(instance, "Waiting", GAME, "join", "seat"));
        // A busy node skips ticks.
        final String tick = stopIn(instance + " --from-tick 60", "Stopped before tick", GAME, "update", "tick");
        assertTrue(Long.parseLong(tick) >= 60, tick);
        assertTrue(stopIn("replay call " + call + " my-game/.muster/game-1 --debug=" + port, "Waiting", SERVICE, "buy",
            "item").matches("\"\\w+\""));
    }

    /** Returns a variable at the first stop of a replay, which must then end like the live run. */
    private String stopIn(
        final String command, final String prompt, final String type, final String method, final String variable)
        throws Exception
    {
        final MusterProcess replay = MusterProcess.start(folder, command.split(" "));
        Await.until(DevProject.ENDS_S, replay::text, () -> replay.err().contains(prompt));
        final String value;
        try (Debugger debugger = new Debugger(port).breakAt(type, method, EventRequest.SUSPEND_ALL))
        {
            value = debugger.awaitStop().variable(variable);
            Await.delay(TimeUnit.SECONDS.toMillis(8));
        }
        assertEquals(0, replay.awaitEnd(DevProject.ENDS_S).exitStatus(), replay::text);
        assertTrue(replay.out().contains("identical to the live"), replay::text);
        return value;
    }
}
