package io.muster.benchmarks.play;

import com.sun.management.ThreadMXBean;
import io.muster.game.AttributeSchema;
import io.muster.game.GameParameters;
import io.muster.game.Player;
import io.muster.game.runner.GameListener;
import io.muster.game.runner.GameRunner;
import io.muster.game.runner.GameSetup;
import io.muster.game.typed.wire.Mirror;
import io.muster.game.typed.wire.RunWriter;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A full room of the {@link Herd} in the runner of a game node, without a network. Before each tick, every seat
 * acknowledges its latest state. The process prints the lines that {@link EntitiesBenchmark} reads.
 */
public final class HerdRoom implements GameListener
{
    private static final int CHECKED_TICKS = 200;
    private static final ThreadMXBean THREADS = (ThreadMXBean)ManagementFactory.getThreadMXBean();

    private final UnsafeBuffer ack = new UnsafeBuffer(new byte[16]);
    private final RunWriter writer = new RunWriter();
    private final int[] receivedTicks = new int[Herd.SEATS];
    private final List<Mirror> mirrors;
    private final GameRunner runner;
    private int tick;
    private long sentBytes;

    /** @param isDecoded true if each seat decodes its states, which costs time and allocates. */
    HerdRoom(final int entities, final boolean isDecoded)
    {
        final HerdType type = new HerdType();
        final Herd herd = (Herd)type.newGame();
        mirrors = Stream.generate(Mirror::new).limit(isDecoded ? Herd.SEATS : 0).toList();
        runner = new GameRunner(
            new GameSetup(type, new AttributeSchema(type), Herd.SEATS, 1, GameParameters.NONE), herd, this);
        runner.init();
        herd.populate(entities);
        for (int seat = 0; seat < Herd.SEATS; seat++)
        {
            runner.join(seat, new Player(seat + 1, "player"));
        }
    }

    /** @param args the number of entities, and of seconds. */
    public static void main(final String[] args)
    {
        final int entities = Integer.parseInt(args[0]);
        final HerdRoom room = new HerdRoom(entities, false);
        // The output fails when the benchmark has been stopped.
        for (int second = 0; second < Integer.parseInt(args[1]) && !System.out.checkError(); second++)
        {
            System.out.println(room.playOneSecond());
        }
        System.out.println(new HerdRoom(entities, true).checkViews());
    }

    private String playOneSecond()
    {
        final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(1);
        final int firstTick = tick;
        final long firstSent = sentBytes;
        final long firstUs = processorUs();
        final long firstAllocated = THREADS.getCurrentThreadAllocatedBytes();
        do
        {
            tick();
        }
        while (System.nanoTime() - endNs < 0);
        final long allocated = THREADS.getCurrentThreadAllocatedBytes() - firstAllocated;
        final long us = processorUs() - firstUs;
        return (tick - firstTick) + " " + us + " " + allocated + " " + (sentBytes - firstSent);
    }

    private static long processorUs()
    {
        return TimeUnit.MICROSECONDS.convert(ProcessHandle.current().info().totalCpuDuration().orElseThrow());
    }

    /** Plays the first ticks. Returns the number of mobs that the seats have then decoded, and their checksum. */
    String checkViews()
    {
        while (tick < CHECKED_TICKS)
        {
            tick();
        }
        long seen = 0;
        long checksum = 0;
        for (int seat = 0; seat < Herd.SEATS; seat++)
        {
            for (final Map.Entry<?, ?> entry : ((Map<?, ?>)mirrors.get(seat).state().get("mobs")).entrySet())
            {
                final Map<?, ?> mob = (Map<?, ?>)entry.getValue();
                seen++;
                checksum += (seat + 1L) * ((int)entry.getKey() + 1) *
                    ((int)mob.get("x") + 3 * (int)mob.get("y") + (int)mob.get("health"));
            }
        }
        return seen + " " + checksum;
    }

    /** Runs a tick, and returns the bytes that it has sent. */
    long tick()
    {
        final long before = sentBytes;
        runner.advance(++tick);
        for (int seat = 0; seat < Herd.SEATS; seat++)
        {
            writer.wrap(ack, 0).putByte(0).putVarint(receivedTicks[seat]).putVarint(0);
            runner.input(seat, ack, 0, writer.end());
        }
        runner.runTick();
        runner.applyEffects();
        return sentBytes - before;
    }

    @Override
    public void onStateSent(
        final int seat, final int key, final DirectBuffer payload, final int offset, final int length)
    {
        for (int to = Math.max(seat, 0); to < (seat == ALL_SEATS ? Herd.SEATS : seat + 1); to++)
        {
            sentBytes += TypedArenaSeat.ENVELOPE_BYTES + length;
            receivedTicks[to] = tick;
            if (!mirrors.isEmpty())
            {
                mirrors.get(to).onState(key, new UnsafeBuffer(payload, offset, length));
            }
        }
    }

    @Override
    public void onEventSent(final int seat, final DirectBuffer payload, final int offset, final int length)
    {
        throw new IllegalStateException("the herd has no events, so it has refused an acknowledgement");
    }

    @Override
    public void onSeatReleased(final int seat)
    {
        throw new IllegalStateException("the herd releases no seat");
    }

    @Override
    public void onSeatVacated(final int seat)
    {
        throw new IllegalStateException("no player leaves the herd");
    }

    @Override
    public void onEnded()
    {
        throw new IllegalStateException("the herd does not end");
    }

    @Override
    public void onFailed(final Throwable thrown)
    {
        throw new IllegalStateException(thrown);
    }
}
