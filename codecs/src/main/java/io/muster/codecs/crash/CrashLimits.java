package io.muster.codecs.crash;

import io.muster.codecs.CrashRecordDecoder;

/** The limits of the list of crashed instances. */
public final class CrashLimits
{
    /** Crashes that the master keeps. A further crash replaces the oldest. */
    public static final int CRASHES_MAX = 100;
    /** Lines of a stack trace. Further lines are only in the log of the game node. */
    public static final int LINES_MAX = 32;
    /** Bytes of each text of a crash. A longer text is cut. */
    public static final int TEXT_BYTES_MAX = CrashRecordDecoder.exceptionLength();

    /** An engine server that fails without an instance has an id from this number up to the first id of a call. */
    public static final long FIRST_SERVER_ID = 1L << 51;

    private CrashLimits()
    {
    }
}
