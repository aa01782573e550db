package io.muster.node.peer;

import io.aeron.Publication;
import org.agrona.DirectBuffer;

/** Sends messages without waiting. */
public final class Publications
{
    private Publications()
    {
    }

    /**
     * Publishes a message. Repeats the offer once if it failed at the end of a term, since it succeeds then.
     *
     * @return false if the publication is back-pressured or not connected.
     */
    public static boolean offer(
        final Publication publication, final DirectBuffer buffer, final int offset, final int length)
    {
        final long result = publication.offer(buffer, offset, length);
        return result > 0 ||
            result == Publication.ADMIN_ACTION && publication.offer(buffer, offset, length) > 0;
    }

    /** True if an offer with this result may succeed when it is repeated: after back-pressure or the end of a term. */
    public static boolean isRetryable(final long result)
    {
        return result == Publication.BACK_PRESSURED || result == Publication.ADMIN_ACTION;
    }
}
