package io.muster.failover.bench.cluster;

import io.muster.node.error.ErrorCode;

/** Ends the benchmark when its load has failed. */
public final class LoadFailure
{
    private LoadFailure()
    {
    }

    /** Exits the process, since the media driver's threads cannot throw to the main thread. */
    public static void exit(final Throwable reason)
    {
        System.err.println(System.lineSeparator() + ErrorCode.LOAD_ENDED.exception("the load ended: " +
            reason).report());
        System.exit(ErrorCode.LOAD_ENDED.exitStatus());
    }
}
