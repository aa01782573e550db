package io.muster.replay.backup;

import io.muster.node.error.ErrorCode;
import io.muster.operations.master.MasterPage;
import io.muster.operations.master.MasterPages;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;

/**
 * A position at which all replicas had the same digest, after the beginning of the copied log. The copy is complete
 * when it reaches that position.
 */
final class CommonDigest implements LongPredicate
{
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long SEARCH_MAX_NS = TimeUnit.SECONDS.toNanos(60);

    private final MasterPages masters;
    private long logBegin = -1;
    private long beganNs;
    private long polledNs;
    private long position = -1;
    private long digest;

    CommonDigest(final MasterPages masters)
    {
        this.masters = masters;
    }

    long position()
    {
        return position;
    }

    long digest()
    {
        return digest;
    }

    /** @param copied position up to which the log was copied, or -1. */
    @Override
    public boolean test(final long copied)
    {
        if (copied < 0)
        {
            return false;
        }
        final long nowNs = System.nanoTime();
        if (logBegin < 0)
        {
            logBegin = copied;
            beganNs = nowNs;
            polledNs = nowNs - POLL_NS;
        }
        if (position < 0 && nowNs - polledNs >= POLL_NS)
        {
            polledNs = nowNs;
            find(masters.readAll());
        }
        if (position < 0 && nowNs - beganNs > SEARCH_MAX_NS)
        {
            throw ErrorCode.REPLICAS_DIFFER.exception(
                "the masters have reported no digest of the same position for a minute");
        }
        return position >= 0 && copied >= position;
    }

    /** The replicas update their digests at the same entries, but not at the same moment. */
    private void find(final List<MasterPage> pages)
    {
        if (pages.isEmpty())
        {
            return;
        }
        final MasterPage first = pages.get(0);
        final long common = first.number("digest_position");
        if (common <= logBegin || pages.stream().anyMatch((page) -> page.number("digest_position") != common))
        {
            return;
        }
        if (pages.stream().anyMatch((page) -> page.number("digest") != first.number("digest")))
        {
            throw ErrorCode.REPLICAS_DIFFER.exception("the digests of the masters differ at position " + common);
        }
        digest = first.number("digest");
        position = common;
    }
}
