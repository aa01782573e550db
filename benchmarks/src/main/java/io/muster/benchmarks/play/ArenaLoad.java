package io.muster.benchmarks.play;

import io.muster.benchmarks.CompilerTime;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.operations.progress.ProgressLine;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** One run on one server: opens the rooms, warms up, measures, and waits for the last inputs. */
final class ArenaLoad
{
    static final int SEATS = 16;
    /** Inputs a second of each player, and ticks a second. */
    static final int RATE = 20;
    static final long TICK_NS = TimeUnit.SECONDS.toNanos(1) / RATE;

    /** The players sleep between their cycles, so that a server does not pay for waking them with each output. */
    private static final long SLEEP_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long ROUND_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long DRAIN_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long WARM_UP_NS_MAX = TimeUnit.SECONDS.toNanos(120);
    private static final double COMPILER_CORES_MAX = 0.02;

    private final ArenaClient client;
    private final ProgressLine progress;
    private final PacketCounts counts = new PacketCounts();
    private final ArenaPlayer[] players;
    private final long startNs = System.nanoTime();
    private long inputsDue;

    ArenaLoad(final ArenaClient client, final int playerCount, final ProgressLine progress)
    {
        this.client = client;
        this.progress = progress;
        players = new ArenaPlayer[playerCount];
        Arrays.setAll(players, (i) -> new ArenaPlayer(counts));
    }

    /** @param servers the processes whose processor time is measured. */
    PlayMeasurement run(final PlayOptions options, final List<ProcessHandle> servers)
        throws IOException
    {
        final long warmUpNs = TimeUnit.SECONDS.toNanos(options.warmUpSeconds());
        final long rampNs = Math.min(ROUND_NS, warmUpNs / 2);
        openRooms(rampNs);
        play("warming up, seconds", warmUpNs - rampNs);

        if (options.isUntilCompiled())
        {
            playUntilCompiled(servers);
        }
        final double warmUpSeconds = (System.nanoTime() - startNs) / 1e9;
        counts.endWarmUp();
        final Map<ProcessHandle, Double> cores = new HashMap<>();
        servers.forEach((server) -> cores.put(server, processorNs(server)));
        cores.put(ProcessHandle.current(), processorNs(ProcessHandle.current()));
        final long compiledNs = compilerNs(servers);
        final long beginNs = System.nanoTime();
        play("measuring, seconds", TimeUnit.SECONDS.toNanos(options.seconds()));
        final long elapsedNs = System.nanoTime() - beginNs;
        cores.replaceAll((process, beforeNs) -> (processorNs(process) - beforeNs) / elapsedNs);
        final double compilerCores = Math.max(0, compilerNs(servers) - compiledNs) / (double)elapsedNs;
        if (counts.inputs == 0)
        {
            throw new CodedException(ErrorCode.LOAD_ENDED, "the server applied no input; try a longer --warm-up");
        }
        final double packetsPerSecond = (counts.inputs + counts.outputs) * 1e9 / elapsedNs;
        final double bytesPerOutput = counts.outputBytes / (double)counts.outputs;

        drain();
        return new PlayMeasurement(cores, packetsPerSecond, bytesPerOutput, counts.latencyNs, counts.inputsLost,
            counts.inputsLate, warmUpSeconds, compilerCores);
    }

    /**
     * Spreads the rooms over a time, so that neither their ticks nor the ends of their rounds coincide. Players move in
     * the order of their numbers, so the inputs of each room are spread over a tick too.
     */
    private void openRooms(final long rampNs) throws IOException
    {
        final int rooms = (players.length + SEATS - 1) / SEATS;
        final Random phases = new Random(1);
        for (int room = 0; room < rooms; room++)
        {
            progress.update("opening rooms", room, rooms);
            playUntil(startNs + rampNs * room / rooms + phases.nextLong(TICK_NS));
            final List<ArenaPlayer> members = new ArrayList<>();
            for (int i = room; i < players.length; i += rooms)
            {
                members.add(players[i]);
            }
            client.openRoom(room, members);
        }
    }

    /** Plays whole rounds, so that the code for their ends runs too. */
    private void playUntilCompiled(final List<ProcessHandle> servers) throws IOException
    {
        long earlierNs = 0;
        long compiledNs = compilerNs(servers);
        while (compiledNs - earlierNs > COMPILER_CORES_MAX * ROUND_NS && System.nanoTime() - startNs < WARM_UP_NS_MAX)
        {
            play("warming up while the server's compiler is busy, seconds", ROUND_NS);
            earlierNs = compiledNs;
            compiledNs = compilerNs(servers);
        }
    }

    private static long compilerNs(final List<ProcessHandle> servers)
    {
        return servers.stream().mapToLong(CompilerTime::nanosOf).sum();
    }

    private void play(final String step, final long durationNs) throws IOException
    {
        final long beginNs = System.nanoTime();
        final long seconds = Math.max(1, TimeUnit.NANOSECONDS.toSeconds(durationNs));
        for (int i = 0; i < seconds; i++)
        {
            progress.update(step, i, seconds);
            playUntil(beginNs + durationNs * (i + 1) / seconds);
        }
    }

    /** A late input keeps its due time, so that its latency includes the delay. */
    private void playUntil(final long endNs) throws IOException
    {
        long nowNs;
        do
        {
            LockSupport.parkNanos(SLEEP_NS);
            nowNs = System.nanoTime();
            for (; nowNs - nextDueNs() >= 0; inputsDue++)
            {
                players[(int)(inputsDue % players.length)].move(nextDueNs());
            }
            client.poll(nowNs);
        }
        while (nowNs - endNs < 0);
    }

    private long nextDueNs()
    {
        return startNs + inputsDue * TICK_NS / players.length;
    }

    private void drain() throws IOException
    {
        final long endNs = System.nanoTime() + DRAIN_NS;
        while (pending() > 0 && System.nanoTime() - endNs < 0)
        {
            LockSupport.parkNanos(SLEEP_NS);
            client.poll(System.nanoTime());
        }
        counts.inputsLate += pending();
    }

    private int pending()
    {
        return Arrays.stream(players).mapToInt(ArenaPlayer::pending).sum();
    }

    static double processorNs(final ProcessHandle process)
    {
        return process.info().totalCpuDuration().orElseThrow(() -> new CodedException(ErrorCode.PROCESSOR_TIME_UNKNOWN,
            "process " + process.pid() + " has ended, or the system does not report its time")).toNanos();
    }
}
