package io.muster.game.instance;

import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.SeatReason;
import io.muster.codecs.StandbySeatDecoder;
import io.muster.game.output.BufferPool;
import io.muster.game.output.KeptBroadcasts;
import io.muster.game.output.OutputLimits;
import io.muster.game.output.StepBuffer;
import io.muster.game.output.TestBuffers;
import io.muster.game.output.UnackedStates;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

class SeatSeedsTest
{
    private static final int BYTES_MAX = 1 << 16;

    private final BufferPool pool = TestBuffers.pool(Long.MAX_VALUE);
    private final Seat seat = newSeat();

    @Test
    void shouldAcknowledgeTheInputsThatAClosedSeatHasDiscarded()
    {
        seat.appliedInputSeq = 5;
        seat.queuedInputSeq = 6;
        seat.end.reason = SeatReason.TRANSFERRED;

        assertEquals(5, copy().appliedInputSeq);
        assertEquals(6, copy().queuedInputSeq);
    }

    @Test
    void shouldAcknowledgeTheInputsThatAnEndedGameHasDropped()
    {
        seat.appliedInputSeq = 3;
        seat.queuedInputSeq = 12;

        assertEquals(12, copy().queuedInputSeq);
        assertEquals(0, copy().inputsQueued());
    }

    @Test
    void shouldAwaitTheMissingInputsOfAPlayerThatLeaves()
    {
        seat.end.leaveReason = SeatReason.LEFT;
        seat.end.lastInputSeq = 2;

        assertEquals(0, copy().queuedInputSeq);
        assertEquals(2, copy().end.lastInputSeq);
    }

    @Test
    void shouldNotSkipInputsForTheLastLeaverInTheSeedOfAnEarlierRelease()
    {
        seat.queuedInputSeq = 12;

        assertEquals(0, copy(7).queuedInputSeq);
    }

    private Seat copy()
    {
        return copy(StandbySeatDecoder.SCHEMA_VERSION);
    }

    private Seat copy(final int version)
    {
        final StepBuffer seed = new StepBuffer();
        final Seat copy = newSeat();
        SeatSeeds.write(seat, seed);
        new MessageHeaderEncoder().wrap(seed.buffer(), StepBuffer.PREFIX_BYTES).version(version);
        SeatSeeds.read(copy, new StandbySeatDecoder()
            .wrapAndApplyHeader(seed.buffer(), StepBuffer.PREFIX_BYTES, new MessageHeaderDecoder()));
        return copy;
    }

    private Seat newSeat()
    {
        return new Seat(0, false, pool, new OutputLimits(BYTES_MAX, BYTES_MAX, BYTES_MAX), new UnackedStates(pool),
            new KeptBroadcasts(pool, BYTES_MAX));
    }
}
