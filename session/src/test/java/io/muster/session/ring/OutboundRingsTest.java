package io.muster.session.ring;

import io.muster.codecs.RefusalCode;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;

import java.util.function.IntSupplier;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class OutboundRingsTest
{
    /** A message takes 64 bytes with its headers, so the ring has space for 1,024. */
    private static final int MESSAGE_BYTES = 48;

    private final OutboundRing ring = new OutboundRing(64 * 1_024);
    private final OutboundRings rings = new OutboundRings(new OutboundRing[]{ring}, new EventLoopWaker[1]);

    @Test
    void shouldLetTheAgentWaitBeforeAnOutputIsDropped()
    {
        assertTrue(rings.hasRoom());
        assertFalse(ring.takeAwaited());

        assertEquals(512, fill(() -> rings.hasRoom() ? rings.claimDroppable(0, MESSAGE_BYTES) : 0), 2);

        assertTrue(ring.takeAwaited());
        assertFalse(ring.takeAwaited());
    }

    @Test
    void shouldKeepSpaceForRepliesWhileOutputsAreDropped()
    {
        assertEquals(768, fill(() -> rings.claimDroppable(0, MESSAGE_BYTES)), 2);
        assertEquals(256, fill(() -> rings.claim(0, MESSAGE_BYTES)), 2);
    }

    @Test
    void shouldDrainMessagesOnBothSidesOfTheEndOfTheBuffer()
    {
        final OutboundListener players = new OutboundListener()
        {
            @Override
            public void onFrame(final long id, final DirectBuffer buffer, final int offset, final int length)
            {
                assertEquals(MESSAGE_BYTES, length);
            }

            @Override
            public void onClose(final long id, final RefusalCode code, final DirectBuffer text)
            {
                throw new AssertionError(code);
            }
        };
        for (int round = 0; round < 3; round++)
        {
            assertEquals(fill(() -> rings.claimDroppable(0, MESSAGE_BYTES)), ring.drain(players, 2_000));
        }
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
