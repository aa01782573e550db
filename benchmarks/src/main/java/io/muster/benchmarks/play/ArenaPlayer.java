package io.muster.benchmarks.play;

import io.muster.codecs.samples.ArenaMoveEncoder;
import io.muster.codecs.samples.ArenaStateDecoder;
import io.muster.codecs.samples.MessageHeaderEncoder;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import org.agrona.DirectBuffer;
import org.agrona.collections.LongArrayQueue;
import org.agrona.concurrent.UnsafeBuffer;

/** A player on any server. It sends moves, and finds them in the number of moves that outputs show for its seat. */
final class ArenaPlayer
{
    /** The connection of a seated player. */
    interface InputSender
    {
        /** Returns false if there is no space for the input. */
        boolean send(DirectBuffer input);
    }

    private static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH;

    private final PacketCounts counts;
    private final UnsafeBuffer move = new UnsafeBuffer(new byte[HEADER + ArenaMoveEncoder.BLOCK_LENGTH]);
    private final ArenaStateDecoder state = new ArenaStateDecoder();
    private final LongArrayQueue pendingDueNs = new LongArrayQueue();
    /** Null without a seat. */
    private InputSender sender;
    private int seat;
    private long shown;
    private boolean wasShown;

    ArenaPlayer(final PacketCounts counts)
    {
        this.counts = counts;
        new ArenaMoveEncoder().wrapAndApplyHeader(move, 0, new MessageHeaderEncoder()).dx((byte)1).dy((byte)-1);
    }

    void onSeated(final int seat, final InputSender sender)
    {
        this.seat = seat;
        this.sender = sender;
        shown = 0;
    }

    /** Sends an input, unless the player has no seat. */
    void move(final long dueNs)
    {
        if (sender == null)
        {
            return;
        }
        if (sender.send(move))
        {
            pendingDueNs.addLong(dueNs);
        }
        else
        {
            counts.inputsLate++;
        }
    }

    /**
     * Counts an output and the inputs that it shows. Returns true for the last output of a round.
     *
     * @param offset       of the state of the arena.
     * @param messageBytes length of the whole WebSocket message.
     */
    boolean onOutput(final DirectBuffer buffer, final int offset, final int messageBytes, final long nowNs)
    {
        counts.outputs++;
        counts.outputBytes += messageBytes;
        state.wrap(buffer, offset + HEADER, ArenaStateDecoder.BLOCK_LENGTH, ArenaStateDecoder.SCHEMA_VERSION);
        final boolean isLast = state.ticksLeft() == 0;
        for (final ArenaStateDecoder.AvatarsDecoder avatar : state.avatars())
        {
            if (avatar.seat() == seat)
            {
                onShown(avatar.moves(), nowNs);
                break;
            }
        }
        return isLast;
    }

    /** Counts an output that shows so many moves of this player. */
    void onOutput(final long moves, final int messageBytes, final long nowNs)
    {
        counts.outputs++;
        counts.outputBytes += messageBytes;
        onShown(moves, nowNs);
    }

    void onFiguresSeen(final int figures)
    {
        counts.views++;
        counts.figuresSeen += figures;
    }

    private void onShown(final long moves, final long nowNs)
    {
        if (moves > shown + pending())
        {
            throw new CodedException(ErrorCode.LOAD_ENDED, "the server applied more inputs than a player has sent");
        }
        if (!wasShown && moves > 0)
        {
            wasShown = true;
            counts.playersShown++;
        }
        for (; shown < moves; shown++)
        {
            counts.inputs++;
            counts.latencyNs.recordValue(nowNs - pendingDueNs.pollLong());
        }
    }

    /**
     * Stops moving. Inputs that came too late for the round are neither lost nor packets. Their wait so far counts as
     * a latency, or a stall at the end of a round would vanish.
     *
     * @param acked the number of inputs that the game has acknowledged.
     */
    void onRoundOver(final long acked, final long nowNs)
    {
        sender = null;
        counts.inputsLost += Math.max(0, acked - shown);
        while (pending() > 0)
        {
            counts.latencyNs.recordValue(nowNs - pendingDueNs.pollLong());
        }
    }

    /** Counts the pending inputs as late. There are none after the last output of a round. */
    void onSeatClosed()
    {
        sender = null;
        counts.inputsLate += pending();
        pendingDueNs.clear();
    }

    /** Returns the number of sent inputs that no output has shown yet. */
    int pending()
    {
        return pendingDueNs.size();
    }
}
