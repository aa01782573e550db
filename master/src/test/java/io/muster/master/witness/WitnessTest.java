package io.muster.master.witness;

import com.sun.management.ThreadMXBean;
import org.junit.jupiter.api.Test;

import java.lang.management.ManagementFactory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class WitnessTest
{
    private static final int B = 1;
    private static final int C = 2;
    private static final int D = 3;
    private static final int E = 4;

    private Witness witness = new Witness(new int[]{B, C}, true);

    @Test
    void shouldWitnessAPositionThatAnotherReplicaAppliedWithTheSameResult()
    {
        apply(64, 128, 192);
        witness.onPeerApplied(B, 128, digestOf(128));

        assertEquals(128, witness.witnessed());
    }

    @Test
    void shouldWitnessAPositionThatAnotherReplicaAppliedEarlier()
    {
        witness.onPeerApplied(B, 128, digestOf(128));
        assertEquals(0, witness.witnessed());

        apply(64, 128);
        assertEquals(128, witness.witnessed());
    }

    @Test
    void shouldUseTheHigherPositionOfTwoOthers()
    {
        apply(64, 128, 192);
        witness.onPeerApplied(B, 192, digestOf(192));
        witness.onPeerApplied(C, 64, digestOf(64));

        assertEquals(192, witness.witnessed());
    }

    @Test
    void shouldNeedTwoWitnessesAmongFiveReplicas()
    {
        witness = new Witness(new int[]{B, C, D, E}, true);
        apply(64, 128, 192, 256);
        witness.onPeerApplied(B, 192, digestOf(192));
        assertEquals(0, witness.witnessed());

        witness.onPeerApplied(C, 64, digestOf(64));
        assertEquals(64, witness.witnessed());

        witness.onPeerApplied(E, 256, digestOf(256));
        assertEquals(192, witness.witnessed());
    }

    @Test
    void shouldNotStopForAMinorityOfFiveReplicas()
    {
        witness = new Witness(new int[]{B, C, D, E}, true);
        apply(64);
        witness.onPeerApplied(B, 64, 13);
        witness.onPeerApplied(C, 64, 13);

        assertThrows(DivergenceException.class, () -> witness.onPeerApplied(D, 64, 13));
    }

    @Test
    void shouldNotWitnessAnotherResult()
    {
        apply(64);
        witness.onPeerApplied(B, 64, 13);

        assertEquals(0, witness.witnessed());
        assertEquals(1, witness.disagreements());
    }

    @Test
    void shouldNotWitnessAPositionOfAnotherLog()
    {
        apply(64, 128, 192);
        witness.onPeerApplied(B, 160, digestOf(160));

        assertEquals(0, witness.witnessed());
        assertEquals(1, witness.disagreements());
    }

    @Test
    void shouldStopWhenTwoOthersAgreeOnAnotherResult()
    {
        apply(64, 128);
        witness.onPeerApplied(B, 64, 12);
        witness.onPeerApplied(B, 128, 13);

        final DivergenceException stop = assertThrows(
            DivergenceException.class, () -> witness.onPeerApplied(C, 128, 13));
        assertTrue(stop.getMessage().contains("at position 128"), stop.getMessage());
    }

    @Test
    void shouldStopWhenItAppliesAPositionOnWhichTwoOthersAgreedBefore()
    {
        witness.onPeerApplied(B, 64, 12);
        witness.onPeerApplied(C, 64, 12);

        assertThrows(DivergenceException.class, () -> apply(64));
    }

    @Test
    void shouldNotStopWhenEveryReplicaHasADifferentResult()
    {
        apply(64);
        witness.onPeerApplied(B, 64, 12);
        witness.onPeerApplied(C, 64, 13);

        assertEquals(2, witness.disagreements());
    }

    @Test
    void shouldIgnorePositionsBeforeItsSnapshot()
    {
        witness.onPeerApplied(B, 64, digestOf(64));
        witness.onPeerApplied(B, 1_000, digestOf(1_000));
        apply(1_000);

        assertEquals(1_000, witness.witnessed());
        assertEquals(0, witness.disagreements());
    }

    @Test
    void shouldIgnoreUnknownMembersAndRepeatedPositions()
    {
        apply(64, 128);
        witness.onPeerApplied(B, 128, digestOf(128));
        witness.onPeerApplied(B, 64, 13);
        witness.onPeerApplied(9, 128, 13);

        assertEquals(128, witness.witnessed());
        assertEquals(0, witness.disagreements());
    }

    @Test
    void shouldIgnoreAPositionThatIsTooOldToCompare()
    {
        for (int i = 1; i <= Witness.OWN_MAX + 10; i++)
        {
            apply(i * 64L);
        }
        witness.onPeerApplied(B, 64, digestOf(64));
        witness.onPeerApplied(B, 64L * Witness.OWN_MAX, digestOf(64L * Witness.OWN_MAX));

        assertEquals(64L * Witness.OWN_MAX, witness.witnessed());
        assertEquals(0, witness.disagreements());
    }

    @Test
    void shouldTreatEveryPositionAsWitnessedWhenNotRequired()
    {
        final Witness unsafe = new Witness(new int[]{B, C}, false);
        unsafe.applied(64, 1);

        assertEquals(64, unsafe.witnessed());
    }

    /** Takes the best of several rounds: the JIT compiler may allocate in one of them, but not in all. */
    @Test
    void shouldAllocateNothing()
    {
        final ThreadMXBean threads = (ThreadMXBean)ManagementFactory.getThreadMXBean();
        long least = Long.MAX_VALUE;
        for (long first = 1; first < 1_000_000; first += 200_000)
        {
            final long before = threads.getCurrentThreadAllocatedBytes();
            applyAll(first, first + 199_999);
            least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
        }

        assertTrue(least < 1_000, least + " bytes");
    }

    private void applyAll(final long first, final long last)
    {
        for (long i = first; i <= last; i++)
        {
            witness.applied(i * 32, digestOf(i * 32));
            if (i % 7 == 0)
            {
                witness.onPeerApplied(B, i * 32, digestOf(i * 32));
                witness.onPeerApplied(C, i * 32 - 96, digestOf(i * 32 - 96));
            }
        }
    }

    private void apply(final long... positions)
    {
        for (final long position : positions)
        {
            witness.applied(position, digestOf(position));
        }
    }

    private static long digestOf(final long position)
    {
        return position * 0x9E3779B97F4A7C15L;
    }
}
