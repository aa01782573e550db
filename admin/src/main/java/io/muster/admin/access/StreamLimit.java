package io.muster.admin.access;

import io.muster.node.error.ErrorCode;

import java.util.List;

/** Limits the event streams, so that neither one token nor all viewers together can exclude the operators. */
public final class StreamLimit
{
    public static final int STREAMS_PER_TOKEN_MAX = 20;

    static final int VIEWER_STREAMS_MAX = 50;
    static final int STREAMS_MAX = 100;

    private static final int RETRY_MS = 2_000;

    private StreamLimit()
    {
    }

    /**
     * Checks that a caller may open a further stream.
     *
     * @param owners the caller of each open stream.
     * @throws RetryLaterException STREAMS_TOO_MANY.
     */
    public static void check(final Caller caller, final List<Caller> owners)
    {
        require(owners.stream().filter((owner) -> owner.tokenId() == caller.tokenId()).count(),
            STREAMS_PER_TOKEN_MAX, "the token " + caller.name() + " has ");
        if (!caller.role().includes(Role.OPERATOR))
        {
            require(owners.stream().filter((owner) -> !owner.role().includes(Role.OPERATOR)).count(),
                VIEWER_STREAMS_MAX, "viewers have ");
        }
        require(owners.size(), STREAMS_MAX, "there are ");
    }

    private static void require(final long streams, final int streamsMax, final String subject)
    {
        if (streams >= streamsMax)
        {
            throw new RetryLaterException(
                ErrorCode.STREAMS_TOO_MANY.exception(subject + streamsMax + " event streams, the maximum"), RETRY_MS);
        }
    }
}
