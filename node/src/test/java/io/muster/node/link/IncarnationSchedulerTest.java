package io.muster.node.link;

import io.muster.codecs.LinkRefusedDecoder;
import io.muster.codecs.LinkRefusedEncoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.node.error.CodedException;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Test;

import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class IncarnationSchedulerTest
{
    private static final long START_MS = 5_000_000;
    private static final long OTHER_START_MS = 1_000_000;

    private final IncarnationScheduler incarnations = new IncarnationScheduler(START_MS, 1);

    @Test
    void shouldContinueAfterTheIncarnationThatTheMasterKnows()
    {
        assertEquals(START_MS, incarnations.begin());

        incarnations.onRefused(0, refusal(RefusalCode.INCARNATION_STALE, START_MS + 700, 0), false);
        assertEquals(START_MS + 701, incarnations.begin());

        incarnations.onRefused(0, refusal(RefusalCode.INCARNATION_STALE, Long.MAX_VALUE, 0), false);
        assertEquals(START_MS + 702, incarnations.begin(), "until the master has forgotten that one");
    }

    @Test
    void shouldWaitForTheLeaseOfAProcessThatHasCrashed()
    {
        for (int ms = 0; ms <= 10_000; ms += 100)
        {
            // Its last batch arrived half a second after our first attempt.
            refuse(ms, Math.max(0, ms - 500));
            incarnations.checkAccepted();
        }
    }

    @Test
    void shouldStopOnceItIsCertainThatAnotherProcessIsRunning()
    {
        refuse(0, 400);
        refuse(1_000, 100);
        incarnations.checkAccepted();
        refuse(2_000, 100);

        final String error = assertThrows(CodedException.class, incarnations::checkAccepted).getMessage();
        assertTrue(error.startsWith("M0161 node.id = 7 ") && error.contains("1970-01-01T00:16:40Z") &&
            error.contains("10.0.0.9:4000"), error);
    }

    @Test
    void shouldNotMistakeAnOutageOfTheMasterForAnotherProcess()
    {
        refuse(0, 300);
        refuse(4_000, 400);
        refuse(4_500, 900);
        incarnations.checkAccepted();

        refuse(5_000, 200);
        assertThrows(CodedException.class, incarnations::checkAccepted);
    }

    @Test
    void shouldNotMistakeTheSlowLogOfAStarvedServerForAnotherProcess()
    {
        for (int ms = 0; ms <= 10_000; ms += 100)
        {
            refuse(ms, ms / 10, true);
            incarnations.checkAccepted();
        }
        refuse(12_000, 3_000);
        incarnations.checkAccepted();

        refuse(14_000, 400);
        assertThrows(CodedException.class, incarnations::checkAccepted);
    }

    private void refuse(final int nowMs, final int otherSilentMs)
    {
        refuse(nowMs, otherSilentMs, false);
    }

    private void refuse(final int nowMs, final int otherSilentMs, final boolean isStarved)
    {
        incarnations.onRefused(TimeUnit.MILLISECONDS.toNanos(nowMs),
            refusal(RefusalCode.NODE_ID_IN_USE, OTHER_START_MS, otherSilentMs), isStarved);
    }

    private static LinkRefusedDecoder refusal(final RefusalCode code, final long incarnation, final int silentMs)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        new LinkRefusedEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .nodeId(7).code(code).otherIncarnation(incarnation).otherSilentMs(silentMs).otherEndpoint("10.0.0.9:4000");
        return new LinkRefusedDecoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderDecoder());
    }
}
