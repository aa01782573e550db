package io.muster.client.state;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class SeatTest
{
    private static final long START_NS = 1_000_000_000_000L;

    private final Seat seat = new Seat(64, 8_192);
    private final UnsafeBuffer payload = new UnsafeBuffer(new byte[8]);

    SeatTest()
    {
        seat.take(7, 1, 4, START_NS);
    }

    /** The numbers of replaced states are skipped; each state contains the number of its predecessor. */
    @Test
    void shouldAcknowledgeStatesUpToTheFirstMissingOne()
    {
        seat.onState(0, 3, START_NS);
        seat.onState(3, 9, START_NS);
        seat.onState(12, 13, START_NS);
        assertEquals(9, seat.stateSeq());
        assertFalse(seat.isAckDue(START_NS));
        assertTrue(seat.isAckDue(START_NS + Seat.ACK_AFTER_NS));

        seat.onAcksSent();
        assertFalse(seat.isAckDue(START_NS + Seat.ACK_AFTER_NS));
        seat.onState(3, 9, START_NS + Seat.ACK_AFTER_NS);
        assertTrue(seat.isAckDue(START_NS + 2 * Seat.ACK_AFTER_NS), "the acknowledgement was lost");
    }

    @Test
    void shouldDelayInputsUntilTheSeatIsAttached()
    {
        add(3);
        assertEquals(List.of(), sent());

        seat.onAttached(0, START_NS);

        assertEquals(List.of(1L, 2L, 3L), sent());
    }

    @Test
    void shouldRepeatUnacknowledgedInputsOnANewConnection()
    {
        seat.onAttached(0, START_NS);
        add(4);
        sent();
        seat.onAcked(2, START_NS);

        seat.resume(START_NS + 1);
        seat.onAttached(2, START_NS + 2);

        assertEquals(List.of(3L, 4L), sent());
    }

    @Test
    void shouldRepeatInputsAfterASecondWithoutProgress()
    {
        seat.onAttached(0, START_NS);
        add(2);
        sent();

        seat.checkProgress(START_NS + Seat.RESEND_NS - 1);
        assertEquals(List.of(), sent());
        seat.checkProgress(START_NS + Seat.RESEND_NS);

        assertEquals(List.of(1L, 2L), sent());
    }

    @Test
    void shouldRepeatManyInputsBelowTheRateLimitOfASessionNode()
    {
        seat.onAttached(0, START_NS);
        add(64);
        assertEquals(64, sent().size());

        seat.checkProgress(START_NS + Seat.RESEND_NS);
        assertEquals(32, sent().size());
        seat.checkProgress(START_NS + Seat.RESEND_NS + Seat.ATTACHED_REPEAT_NS);
        seat.onAttached(0, START_NS + Seat.RESEND_NS + Seat.ATTACHED_REPEAT_NS);

        assertEquals(16, sent().size());
    }

    @Test
    void shouldRepeatInputsOnceForSeveralAttachedMessages()
    {
        seat.onAttached(0, START_NS);
        add(3);
        sent();

        seat.onAttached(0, START_NS + Seat.ATTACHED_REPEAT_NS);
        seat.onAttached(0, START_NS + Seat.ATTACHED_REPEAT_NS + 1);
        assertEquals(List.of(1L, 2L, 3L), sent());
        seat.onAttached(0, START_NS + Seat.ATTACHED_REPEAT_NS + 2);

        assertEquals(List.of(), sent());
    }

    @Test
    void shouldAcceptOutputsOnceInOrderAndWithoutGaps()
    {
        assertTrue(seat.onOutput(1, START_NS));
        assertFalse(seat.onOutput(3, START_NS));
        assertFalse(seat.onOutput(1, START_NS));
        assertTrue(seat.onOutput(2, START_NS));
        assertTrue(seat.onOutput(3, START_NS));
    }

    @Test
    void shouldAcknowledgeOutputsAfterADelayOrWhenThereAreMany()
    {
        seat.onOutput(1, START_NS);
        assertFalse(seat.isAckDue(START_NS + Seat.ACK_AFTER_NS - 1));
        assertTrue(seat.isAckDue(START_NS + Seat.ACK_AFTER_NS));
        seat.onAcksSent();
        assertFalse(seat.isAckDue(START_NS + Seat.ACK_AFTER_NS));

        for (int i = 0; i < Seat.ACK_EVERY; i++)
        {
            seat.onOutput(2 + i, START_NS);
        }
        assertTrue(seat.isAckDue(START_NS));
    }

    @Test
    void shouldRepeatTheAcknowledgementOfADuplicate()
    {
        seat.onOutput(1, START_NS);
        seat.onAcksSent();

        seat.onOutput(1, START_NS + 1);

        assertTrue(seat.isAckDue(START_NS + 1 + Seat.ACK_AFTER_NS));
    }

    @Test
    void shouldAcknowledgeOutputsAtOnceOnANewConnection()
    {
        seat.onOutput(1, START_NS);
        seat.onAcksSent();

        seat.resume(START_NS + 1);

        assertTrue(seat.isAckDue(START_NS + 1));
    }

    @Test
    void shouldStartAtOneInEachInstance()
    {
        seat.onAttached(0, START_NS);
        add(2);
        seat.onOutput(1, START_NS);

        seat.take(8, 0, 4, START_NS);
        seat.onAttached(0, START_NS);
        add(1);

        assertEquals(List.of(1L), sent());
        assertTrue(seat.onOutput(1, START_NS));
    }

    private void add(final int count)
    {
        for (int i = 0; i < count; i++)
        {
            seat.addInput(payload, 0, 8, START_NS);
        }
    }

    private List<Long> sent()
    {
        final List<Long> sent = new ArrayList<>();
        for (long seq = seat.inputToSend(); seq != 0; seq = seat.inputToSend())
        {
            sent.add(seq);
            seat.onInputSent();
        }
        return sent;
    }
}
