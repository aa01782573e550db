package io.muster.game.capacity;

import com.sun.management.OperatingSystemMXBean;
import io.muster.game.GameType;
import io.muster.game.crash.CrashQueue;
import io.muster.game.host.GameHost;
import io.muster.game.host.GameSettings;
import io.muster.game.host.HostEnvironment;
import io.muster.game.instance.InstanceCounters;
import io.muster.game.journal.Journal;
import io.muster.game.report.HostLog;
import io.muster.game.samples.Arena;
import io.muster.game.samples.ConnectFour;
import io.muster.node.settings.Settings;
import io.muster.node.status.Counters;
import org.HdrHistogram.Histogram;
import org.agrona.SystemUtil;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.SystemNanoClock;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Measures the tick jitter of a host at full capacity: arenas whose players move and acknowledge at 20 Hz, and idle
 * games of Connect Four. Runs in one process without Aeron, so that only the host is measured. Prints the deviation of
 * the time between two ticks from the tick interval.
 * <pre>
 *   HostCapacityBenchmark [arenas] [playersPerArena] [boards] [seconds]
 * </pre>
 */
public final class HostCapacityBenchmark
{
    private static final int WORKERS = 2;
    private static final int WARM_UP_S = 1;
    private static final int SECONDS_MAX = 8;

    private HostCapacityBenchmark()
    {
    }

    public static void main(final String[] args)
    {
        final int arenas = argument(args, 0, 2_000);
        final int playersPerArena = argument(args, 1, 4);
        final int boards = argument(args, 2, 10_000);
        final int seconds = Math.min(SECONDS_MAX, argument(args, 3, SECONDS_MAX)); // A round ends after ten.

        final TimedGameType arenaType = new TimedGameType(new Arena.Type());
        final TimedGameType boardType = new TimedGameType(new ConnectFour.Type());
        final Counters counters = new Counters();
        final SimulatedPlayers players = new SimulatedPlayers(arenas, playersPerArena, boards);
        final List<AgentRunner> runners = new ArrayList<>();
        final GameHost host = new GameHost(
            new GameSettings(Settings.of(null, Map.of(
                "game.workers", String.valueOf(WORKERS), "game.instancesMax", String.valueOf(arenas + boards),
                "game.outputsMax", "64k", "game.controlRing", "16m", "game.packetRing", "8m"))),
            List.<GameType>of(arenaType, boardType), SystemNanoClock.INSTANCE, counters,
            new HostEnvironment(players::begin, players, Runnable::run, Journal::off, new Random(1),
                new HostLog(System.err, Path.of(SystemUtil.tmpDirName()), "capacity",
                    new CrashQueue(System::nanoTime, null, ""))));
        final InstanceCounters counted = host.counted();
        host.workers().forEach((worker) -> runners.add(runnerOf(worker)));
        runners.add(runnerOf(host.agent()));
        runners.forEach(AgentRunner::startOnThread);

        await(() -> counted.seatsTaken.get() == players.count());
        awaitSeconds(WARM_UP_S);
        final long ticks = counted.ticks.get();
        final long skipped = counted.ticksSkipped.get();
        final long outputs = counted.outputsSent.get();
        final long inputs = counted.inputsApplied.get();
        final long cpuNs = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getProcessCpuTime();
        arenaType.watch(true);
        boardType.watch(true);
        awaitSeconds(seconds);
        arenaType.watch(false);
        boardType.watch(false);
        final long usedNs =
            ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getProcessCpuTime() - cpuNs;
        System.out.printf(
            Locale.ROOT,
            "%,d arenas x %d players, %,d boards, %d workers: %,d ticks/s, %,d skipped, %,d inputs/s, %,d outputs/s%n",
            arenas, playersPerArena, boards, WORKERS, (counted.ticks.get() - ticks) / seconds,
            counted.ticksSkipped.get() - skipped, (counted.inputsApplied.get() - inputs) / seconds,
            (counted.outputsSent.get() - outputs) / seconds);
        System.out.printf(Locale.ROOT, "  %.2f of a core, players included%n", usedNs / 1e9 / seconds);
        print("arena 50 ms", arenaType.offUs());
        print("board 100 ms", boardType.offUs());
        runners.forEach(AgentRunner::close);
    }

    private static void awaitSeconds(final int seconds)
    {
        final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        await(() -> System.nanoTime() - endNs >= 0);
    }

    private static void await(final BooleanSupplier condition)
    {
        while (!condition.getAsBoolean())
        {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
        }
    }

    private static AgentRunner runnerOf(final Agent agent)
    {
        return new AgentRunner(
            new BackoffIdleStrategy(10, 5, 1_000, 500_000), Throwable::printStackTrace, null, agent);
    }

    private static void print(final String what, final Histogram offUs)
    {
        System.out.printf(Locale.ROOT,
            "  %s: off by p50 %,d us, p99 %,d us, p99.9 %,d us, max %,d us (%,d intervals)%n",
            what, offUs.getValueAtPercentile(50), offUs.getValueAtPercentile(99), offUs.getValueAtPercentile(99.9),
            offUs.getMaxValue(), offUs.getTotalCount());
    }

    private static int argument(final String[] args, final int index, final int otherwise)
    {
        return index < args.length ? Integer.parseInt(args[index]) : otherwise;
    }
}
