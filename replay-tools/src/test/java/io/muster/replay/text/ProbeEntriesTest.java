package io.muster.replay.text;

import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.ProbeEncoder;
import io.muster.codecs.RevokeKeysEncoder;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

class ProbeEntriesTest
{
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[64]);

    private long idOfRevocation(final long userId)
    {
        return idOf(new RevokeKeysEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .userId(userId).encodedLength());
    }

    private long idOf(final int encodedLength)
    {
        return ProbeEntries.idOf(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + encodedLength);
    }

    @Test
    void shouldTakeNoRevocationForAProbe()
    {
        assertEquals(0, idOfRevocation(1L << 60));
        assertEquals(0, idOfRevocation(42));
        assertEquals(0, idOfRevocation(0));
    }

    @Test
    void shouldRecognizeOnlyAWholeProbe()
    {
        new ProbeEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder()).probeId(7);

        assertEquals(7, idOf(ProbeEncoder.BLOCK_LENGTH));
        assertEquals(0, idOf(ProbeEncoder.BLOCK_LENGTH - 1));
    }
}
