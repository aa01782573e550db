package io.muster.client;

import java.util.concurrent.TimeUnit;

/** The Resumes and logins without a reply. A busy node may still apply each, and so close a later connection. */
final class AbandonedResumes
{
    /** TCP repeats the data of a closed connection for nearly so long, if the queue of the listener was full. */
    private static final long DOUBT_NS = TimeUnit.MINUTES.toNanos(2);

    private int count;
    private long lastNs;

    void add(final long nowNs)
    {
        count = nowNs - lastNs < DOUBT_NS ? count + 1 : 1;
        lastNs = nowNs;
    }

    /** True once for each recent attempt. */
    boolean explainUserMoved(final long nowNs)
    {
        final boolean explain = count > 0 && nowNs - lastNs < DOUBT_NS;
        count = explain ? count - 1 : 0;
        return explain;
    }
}
