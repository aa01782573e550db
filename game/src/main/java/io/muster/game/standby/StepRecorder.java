package io.muster.game.standby;

import io.muster.codecs.StepKind;
import io.muster.game.BalanceChange;
import io.muster.game.DocumentChange;
import io.muster.game.WriteOutcome;
import io.muster.game.instance.InstanceSteps;
import io.muster.game.store.SeatOffer;
import org.agrona.DirectBuffer;

/** A receiver of steps that writes them to a stream. */
interface StepRecorder extends InstanceSteps
{
    /** Returns the writer of the stream, or null while nothing is recorded. */
    StepWriter recording();

    @Override
    default void onStep(final StepKind kind, final long id, final long number, final String text)
    {
        if (recording() != null)
        {
            recording().step(kind, id, number, text);
        }
    }

    @Override
    default void onPacket(final DirectBuffer packet, final int offset, final int length)
    {
        if (recording() != null)
        {
            recording().packet(packet, offset, length);
        }
    }

    @Override
    default void onJoin(final SeatOffer offer, final boolean isLoaded)
    {
        if (recording() != null)
        {
            recording().player(offer, isLoaded);
        }
    }

    @Override
    default void onOutcome(final long fence, final WriteOutcome outcome)
    {
        if (recording() != null)
        {
            recording().outcome(fence, 0, outcome);
        }
    }

    @Override
    default void onLedger(final long fence, final long entry, final BalanceChange change)
    {
        if (recording() != null)
        {
            recording().balance(fence, entry, 0, change);
        }
    }

    @Override
    default void onDocument(final int seat, final DocumentChange change)
    {
        if (recording() != null)
        {
            recording().document(seat, change);
        }
    }
}
