package io.muster.client;

import java.util.concurrent.TimeUnit;

/** The Resumes that got no reply in time. A busy node may still apply each, and so close a later connection. */
final class AbandonedResumes
{
    private static final long DOUBT_NS = TimeUnit.SECONDS.toNanos(30);

    private int count;
    private long lastNs;

    void add(final long nowNs)
    {
        count = nowNs - lastNs < DOUBT_NS ? count + 1 : 1;
        lastNs = nowNs;
    }

    /** True once for each recent Resume. */
    boolean explainUserMoved(final long nowNs)
    {
        final boolean explain = count > 0 && nowNs - lastNs < DOUBT_NS;
        count = explain ? count - 1 : 0;
        return explain;
    }
}
