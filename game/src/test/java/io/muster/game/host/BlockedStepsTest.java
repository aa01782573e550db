package io.muster.game.host;

import io.muster.game.dispatch.WorkerPool;
import io.muster.game.engine.EngineServers;
import io.muster.game.progress.WorkerProgress;
import io.muster.game.version.VersionLibrary;
import io.muster.game.version.VersionReports;
import io.muster.game.version.VersionSource;
import io.muster.game.worker.WorkerChannel;
import io.muster.node.settings.Settings;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;

class BlockedStepsTest
{
    private final GameSettings settings = new GameSettings(Settings.of(null, Map.of()));
    private final WorkerChannel channel = WorkerChannel.ofBytes(1 << 16, 1 << 16);
    private final WorkerProgress worker = channel.progress();
    private final FakeMaster master = new FakeMaster();
    private final AgentCommands commands = new AgentCommands(List.of(), settings, new CrashSender(() -> null),
        new VersionReports(new VersionLibrary(List.of()), VersionSource.NONE, true, (failure) -> {}),
        EngineServers.none(0));
    private final BlockedSteps steps =
        new BlockedSteps(new WorkerPool(List.of(channel)), commands, settings.limits.standbyTimeoutNs());
    private long nowNs;

    @Test
    void shouldNameALongStepBeforeHalfTheTimeoutOfStandbysAndThenItsEnd()
    {
        register();
        worker.startCall(7);
        assertEquals(List.of(), advance(3, 50));
        assertEquals(List.of("blocked 7 TRUE"), advance(2, 50));
        assertEquals(List.of(), advance(100, 50));

        worker.endCycle();

        assertEquals(List.of("blocked 7 FALSE"), advance(100, 50));
    }

    @Test
    void shouldNotBlameAStepForAPauseOfTheProcess()
    {
        register();
        worker.startCall(7);
        advance(1, 50);

        assertEquals(List.of(), advance(1, 5_000));
    }

    private void register()
    {
        commands.linkUp();
        commands.send(master);
    }

    /** Returns the commands that some duty cycles have sent. */
    private List<String> advance(final int cycles, final long intervalMs)
    {
        master.received.clear();
        for (int i = 0; i < cycles; i++)
        {
            nowNs += TimeUnit.MILLISECONDS.toNanos(intervalMs);
            steps.check(nowNs);
            commands.send(master);
        }
        return master.received;
    }
}
