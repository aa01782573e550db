package io.muster.master.engine.log;

import io.muster.codecs.RefusalCode;

/** The number of refusals by code, for the status page only: not replicated, and not in snapshots. */
public final class RefusalCounts
{
    private static final int CODES_MAX = 1_024;

    private static final RefusalCode[] CODES = new RefusalCode[CODES_MAX];

    static
    {
        for (final RefusalCode code : RefusalCode.values())
        {
            if (code != RefusalCode.SBE_UNKNOWN && code != RefusalCode.NULL_VAL)
            {
                CODES[code.value()] = code;
            }
        }
    }

    private final long[] counts = new long[CODES_MAX];

    /** Counts a refusal. */
    public void count(final RefusalCode code)
    {
        counts[code.value()]++;
    }

    /** Returns the code that a node has sent, or another one if that is NONE or unknown to this build. */
    public static RefusalCode codeOf(final int sent, final RefusalCode defaultCode)
    {
        return sent > 0 && sent < CODES_MAX && CODES[sent] != null ? CODES[sent] : defaultCode;
    }

    /** Returns the number of refusals with a code since this replica started. */
    public long of(final RefusalCode code)
    {
        return code.value() < CODES_MAX ? counts[code.value()] : 0;
    }
}
