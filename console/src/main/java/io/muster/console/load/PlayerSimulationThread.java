package io.muster.console.load;

import io.muster.bots.PlayerSimulation;
import io.muster.bots.PlayerSimulationResult;
import io.muster.bots.PlayerSimulationSettings;
import io.muster.bots.SimulationProgress;
import io.muster.bots.load.LoadProfile;
import io.muster.bots.phase.FaultPhase;
import io.muster.bots.phase.InputLatency;

import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs all simulated players on one thread. The console communicates with it through volatile fields and a queue, each
 * written by one side only. So its own waits, for processes and status pages, never delay a player.
 */
public final class PlayerSimulationThread implements AutoCloseable
{
    private static final long UPDATE_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long CLOSE_MS = 5_000;

    private final PlayerSimulationSettings settings;
    private final Thread thread = new Thread(this::run, "players");

    // Written by the console.
    private final Queue<Long> kills = new ConcurrentLinkedQueue<>();
    private final AtomicInteger killCount = new AtomicInteger();
    private volatile FaultPhase phase = FaultPhase.UNDEFINED;
    private volatile long playMaxNs = Long.MAX_VALUE;
    private volatile boolean isStopping;
    private volatile boolean isClosed;

    // Written by the thread of the players.
    private volatile SimulationProgress live = new SimulationProgress(0, 0, 0, 0, 0, 0, 0, 0);
    private volatile long[] controlGapsMs = {};
    private volatile long[] playGapsMs = {};
    private volatile Map<FaultPhase, InputLatency> inputLatencies = Map.of();
    private volatile long longestStallNs;
    private volatile PlayerSimulationResult result;
    private volatile Throwable failure;

    public PlayerSimulationThread(final PlayerSimulationSettings settings)
    {
        this.settings = settings;
        thread.setDaemon(true);
    }

    /** Starts the thread; the players log in. */
    public void start()
    {
        thread.start();
    }

    /** Starts the thread. The players stop by themselves at the end of their profile, however long their setup took. */
    public void startForPlannedTime()
    {
        playMaxNs = settings.durationNs;
        start();
    }

    private void run()
    {
        try (PlayerSimulation simulation = new PlayerSimulation(settings))
        {
            play(simulation);
            final PlayerSimulationResult finalResult = simulation.result();
            controlGapsMs = simulation.controlGapsMs();
            playGapsMs = simulation.playGapsMs();
            inputLatencies = Stream.of(FaultPhase.values())
                .collect(Collectors.toUnmodifiableMap(Function.identity(), simulation::inputLatency));
            longestStallNs = simulation.longestStallNs(FaultPhase.DURING);
            result = finalResult;
        }
        catch (final RuntimeException | Error ex)
        {
            failure = ex;
        }
    }

    private void play(final PlayerSimulation simulation)
    {
        boolean isStopForwarded = false;
        long startNs = System.nanoTime();
        long updateNs = startNs + UPDATE_NS;
        while (!simulation.isDone() && !isClosed)
        {
            final long nowNs = System.nanoTime();
            for (Long killedNs = kills.poll(); killedNs != null; killedNs = kills.poll())
            {
                simulation.onProcessKilled(killedNs);
            }
            simulation.startPhase(phase, nowNs);
            // On a slow machine, a short run would otherwise end before the first move.
            startNs = settings.profile == LoadProfile.STEADY && simulation.isBeginning() ? nowNs : startNs;
            if ((isStopping || nowNs - startNs >= playMaxNs) && !isStopForwarded)
            {
                isStopForwarded = true;
                simulation.stopPlaying();
            }
            if (nowNs - updateNs >= 0)
            {
                updateNs += UPDATE_NS;
                live = simulation.progress(nowNs);
            }
            if (simulation.poll(nowNs) == 0)
            {
                simulation.await();
            }
        }
    }

    /** Records that a process has just been killed. Returns the index of this kill in the arrays of gaps. */
    public int recordKill()
    {
        kills.add(System.nanoTime());
        return killCount.getAndIncrement();
    }

    /** Starts another phase of the run. The round trips of inputs are measured for each. */
    public void startPhase(final FaultPhase next)
    {
        phase = next;
    }

    /** Lets the players finish their running games and log out. */
    public void stopPlaying()
    {
        isStopping = true;
    }

    /** Returns the numbers of the last second. */
    public SimulationProgress live()
    {
        return live;
    }

    /**
     * True if every player has logged out or given up.
     *
     * @throws IllegalStateException when a defect stopped the players.
     */
    public boolean isDone()
    {
        if (failure != null)
        {
            throw new IllegalStateException("the simulated players failed", failure);
        }
        return result != null;
    }

    /** Returns the result; null until the players are done or this is closed. */
    public PlayerSimulationResult result()
    {
        return result;
    }

    /** Returns the longest wait for a reply of the master around each {@link #recordKill}, once done or closed. */
    public long[] controlGapsMs()
    {
        return controlGapsMs.clone();
    }

    /** Returns the longest time without outputs at each {@link #recordKill}, once done or closed. */
    public long[] playGapsMs()
    {
        return playGapsMs.clone();
    }

    /** Returns the round trips of the inputs that were sent in a phase, once done or closed. */
    public InputLatency inputLatency(final FaultPhase sentIn)
    {
        return inputLatencies.getOrDefault(sentIn, InputLatency.NONE);
    }

    /** Returns {@link PlayerSimulation#longestStallNs} of the phase DURING, once done or closed. */
    public long longestStallNs()
    {
        return longestStallNs;
    }

    /** Stops the thread, whether the players are done or not. */
    @Override
    public void close()
    {
        isClosed = true;
        try
        {
            thread.join(CLOSE_MS);
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
        }
    }
}
