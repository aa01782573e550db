package io.muster.session.ring;

import org.junit.jupiter.api.Test;

import java.util.function.IntSupplier;

import static org.junit.jupiter.api.Assertions.assertEquals;

class OutboundRingsTest
{
    /** A message takes 64 bytes with its headers, so the ring has space for 1,024. */
    private static final int MESSAGE_BYTES = 48;

    private final OutboundRings rings =
        new OutboundRings(new OutboundRing[]{new OutboundRing(64 * 1_024)}, new EventLoopWaker[1]);

    @Test
    void shouldKeepSpaceForRepliesWhileOutputsAreDropped()
    {
        assertEquals(768, fill(() -> rings.claimDroppable(0, MESSAGE_BYTES)), 2);
        assertEquals(256, fill(() -> rings.claim(0, MESSAGE_BYTES)), 2);
    }

    private int fill(final IntSupplier claim)
    {
        int count = 0;
        while (claim.getAsInt() != 0)
        {
            rings.commit();
            count++;
        }
        return count;
    }
}
