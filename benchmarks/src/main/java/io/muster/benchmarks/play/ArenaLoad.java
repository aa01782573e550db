package io.muster.benchmarks.play;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.random.RandomGenerator;

/**
 * The players of one server, on a thread of their own. That thread owns the client and the counts until it has ended.
 * One other thread calls the methods.
 */
final class ArenaLoad
{
    static final int SEATS = 16;
    /** Inputs a second of each player, and ticks a second. */
    static final int RATE = 20;
    static final long TICK_NS = TimeUnit.SECONDS.toNanos(1) / RATE;

    /** The players sleep between their cycles, so that a server does not pay for waking them with each output. */
    private static final long SLEEP_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long DRAIN_NS = TimeUnit.SECONDS.toNanos(10);
    /** A saturated server may never seat all players. After this time the run continues without them. */
    private static final long SEATING_NS_MAX = TimeUnit.SECONDS.toNanos(30);

    private enum Phase
    {
        WARMING_UP, MEASURING, DRAINING, ABORTED
    }

    final PacketCounts counts = new PacketCounts();

    private final PlayServer server;
    private final ArenaClient client;
    private final ArenaPlayer[] players;
    private final CompletableFuture<Void> end = new CompletableFuture<>();
    private Thread thread;
    private long startNs;
    private long inputsDue;
    private volatile Phase phase = Phase.WARMING_UP;
    private volatile boolean hasOpenedRooms;
    private volatile long packets;

    ArenaLoad(final PlayServer server, final ArenaClient client, final int playerCount)
    {
        this.server = server;
        this.client = client;
        players = new ArenaPlayer[playerCount];
        Arrays.setAll(players, (i) -> new ArenaPlayer(counts));
    }

    /** @param rampNs the time over which the rooms open. */
    void start(final long rampNs)
    {
        thread = Thread.ofPlatform().name("players-" + server).daemon().start(() ->
        {
            try
            {
                play(rampNs);
                end.complete(null);
            }
            catch (final IOException | RuntimeException | Error ex)
            {
                end.completeExceptionally(ex);
            }
        });
    }

    /** True if all players play, or have had the time for it. */
    boolean hasOpenedRooms()
    {
        return hasOpenedRooms;
    }

    void endWarmUp()
    {
        phase = Phase.MEASURING;
    }

    /** Returns the packets since the end of the warm-up. */
    long packets()
    {
        return packets;
    }

    long processorNs()
    {
        return ManagementFactory.getThreadMXBean().getThreadCpuTime(thread.threadId());
    }

    /** Stops the inputs. The thread ends when the outputs have shown the last ones. */
    void drain()
    {
        phase = Phase.DRAINING;
    }

    void awaitEnd()
    {
        end.exceptionally((failure) -> null).join();
        throwIfFailed();
    }

    /** Ends the thread, without waiting for pending inputs. */
    void abort()
    {
        phase = Phase.ABORTED;
        if (thread != null)
        {
            end.exceptionally((failure) -> null).join();
        }
    }

    void throwIfFailed()
    {
        if (end.isCompletedExceptionally())
        {
            final Throwable failure = end.exceptionNow();
            throw failure instanceof final CodedException coded ?
                coded.error().exception(coded.getMessage().split(" ", 2)[1] + " (on " + server + ")", coded) :
                ErrorCode.LOAD_ENDED.exception("the players of " + server + " failed: " + failure, failure);
        }
    }

    private void play(final long rampNs) throws IOException
    {
        startNs = System.nanoTime();
        openRooms(rampNs);
        final long seatedNs = System.nanoTime() + SEATING_NS_MAX;
        while (phase == Phase.WARMING_UP && counts.playersShown < players.length && System.nanoTime() - seatedNs < 0)
        {
            cycle();
        }
        hasOpenedRooms = true;
        while (phase == Phase.WARMING_UP)
        {
            cycle();
        }
        counts.endWarmUp();
        while (phase == Phase.MEASURING)
        {
            cycle();
            packets = counts.inputs + counts.outputs;
        }
        if (counts.inputs == 0)
        {
            throw ErrorCode.LOAD_ENDED.exception("the server applied no input; try a longer --warm-up");
        }
        final long endNs = System.nanoTime() + DRAIN_NS;
        while (phase == Phase.DRAINING && pending() > 0 && System.nanoTime() - endNs < 0)
        {
            LockSupport.parkNanos(SLEEP_NS);
            client.poll(System.nanoTime());
        }
        counts.inputsLate += pending();
    }

    /**
     * Spreads the rooms over a time, so that neither their ticks nor the ends of their rounds coincide. Players move in
     * the order of their numbers, so the inputs of each room are spread over a tick too. Each server has other phases,
     * or the same room would tick on all servers at once.
     */
    private void openRooms(final long rampNs) throws IOException
    {
        final int rooms = (players.length + SEATS - 1) / SEATS;
        final RandomGenerator phases = new SplittableRandom(server.ordinal());
        for (int room = 0; room < rooms && phase != Phase.ABORTED; room++)
        {
            final long dueNs = startNs + rampNs * room / rooms + phases.nextLong(TICK_NS);
            do
            {
                cycle();
            }
            while (System.nanoTime() - dueNs < 0);
            final List<ArenaPlayer> members = new ArrayList<>();
            for (int i = room; i < players.length; i += rooms)
            {
                members.add(players[i]);
            }
            client.openRoom(room, members);
        }
    }

    /** A late input keeps its due time, so that its latency includes the delay. */
    private void cycle() throws IOException
    {
        LockSupport.parkNanos(SLEEP_NS);
        final long nowNs = System.nanoTime();
        for (; nowNs - nextDueNs() >= 0; inputsDue++)
        {
            players[(int)(inputsDue % players.length)].move(nextDueNs());
        }
        client.poll(nowNs);
    }

    private long nextDueNs()
    {
        return startNs + inputsDue * TICK_NS / players.length;
    }

    private int pending()
    {
        return Arrays.stream(players).mapToInt(ArenaPlayer::pending).sum();
    }
}
