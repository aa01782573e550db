package io.muster.game.journal;

import io.muster.codecs.CaptureWay;
import io.muster.codecs.GameStateEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.game.runner.GameRunner;
import io.muster.game.runner.PreparedGame;
import io.muster.node.capture.Capture;
import io.muster.node.capture.CaptureRing;
import org.agrona.DirectBuffer;

import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Writes the journals of all instances of one worker to its capture. A step is skipped when the capture is full. Steps
 * are numbered, so a reader detects the gap.
 */
public final class Journal
{
    final JournalCallWriter calls;
    final JournalOutputWriter outputs;
    final AccountWriter accounts;
    private final GameStateWriter states = new GameStateWriter();
    private final CaptureRing capture;
    private final long stateIntervalNs;

    /** @param stateIntervalNs time between two captured states of a game. */
    public Journal(final CaptureRing capture, final long stateIntervalNs)
    {
        this.capture = capture;
        this.stateIntervalNs = stateIntervalNs;
        calls = new JournalCallWriter(capture);
        accounts = new AccountWriter(capture);
        outputs = new JournalOutputWriter(capture);
    }

    /** Creates a disabled journal. */
    public static Journal off()
    {
        return new Journal(Capture.DISABLED.createRing(), TimeUnit.SECONDS.toNanos(1));
    }

    /** Wraps a prepared game so that each of its calls is recorded before it is made. */
    public JournaledGame of(final long instanceId, final PreparedGame prepared)
    {
        return new JournaledGame(this, new JournalCursor(instanceId, prepared.setup(), prepared.checksum()), prepared);
    }

    /** Records two states of one tick as steps 1 and 2. A replay starts from the first, and compares the second. */
    public void recordDifference(final long instanceId, final CopiedState standby, final CopiedState primary)
    {
        int step = 0;
        for (final DirectBuffer state : List.of(standby.message(), primary.message()))
        {
            capture.beginBatch();
            final int index = state.capacity() > capture.messageBytesMax() ?
                0 : capture.claim(CaptureWay.JOURNAL, instanceId, 0, state.capacity());
            if (index > 0)
            {
                capture.buffer().putBytes(index, state, 0, state.capacity());
                new GameStateEncoder().wrap(capture.buffer(), index + MessageHeaderEncoder.ENCODED_LENGTH).step(++step);
                capture.commit();
            }
        }
    }

    boolean isOn()
    {
        return capture.isEnabled();
    }

    /** Returns the number of ticks between two captured states of a game. */
    int ticksPerState(final int ticksPerSecond)
    {
        return (int)Math.max(1, stateIntervalNs * ticksPerSecond / 1_000_000_000L);
    }

    /** Starts a tick. The following steps belong to it and share one timestamp. */
    void tick(final JournalCursor cursor, final long tick)
    {
        cursor.tick = tick;
        capture.beginBatch();
    }

    /** Takes a snapshot of a game. Returns its length, or a negative number if there is none. */
    int takeState(final GameRunner runner)
    {
        return states.takeSnapshot(runner);
    }

    /** Writes the state of a game, with the last snapshot. Returns false if it is too long. */
    boolean state(final JournalCursor cursor, final GameRunner runner, final int snapshotBytes)
    {
        final int bytes = states.encodedLength(cursor, runner, snapshotBytes);
        if (bytes > capture.messageBytesMax() - MessageHeaderEncoder.ENCODED_LENGTH)
        {
            return false;
        }
        final int index = cursor.claim(capture, bytes);
        if (index > 0)
        {
            states.write(capture.buffer(), index, cursor, runner, snapshotBytes);
            capture.commit();
        }
        return true;
    }
}
