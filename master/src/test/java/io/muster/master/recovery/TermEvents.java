package io.muster.master.recovery;

import io.aeron.cluster.codecs.ClusterTimeUnit;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.NewLeadershipTermEventEncoder;
import org.agrona.concurrent.UnsafeBuffer;

/** The first entries of leadership terms. */
final class TermEvents
{
    /** Bytes of an entry in the log. */
    static final int ENTRY_BYTES = 96;

    private TermEvents()
    {
    }

    /** Returns the entry of a term that begins at a log position. */
    static byte[] event(final long termId, final long begin)
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(
            new byte[MessageHeaderEncoder.ENCODED_LENGTH + NewLeadershipTermEventEncoder.BLOCK_LENGTH]);
        new NewLeadershipTermEventEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .leadershipTermId(termId)
            .logPosition(begin + ENTRY_BYTES)
            .timestamp(1)
            .termBaseLogPosition(begin)
            .timeUnit(ClusterTimeUnit.MILLIS);
        return buffer.byteArray();
    }
}
