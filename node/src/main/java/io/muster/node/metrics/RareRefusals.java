package io.muster.node.metrics;

import io.muster.codecs.RefusalCode;

/**
 * The codes whose series begin with their first refusal. Most clusters never see most of these codes, and each series
 * costs the monitoring system memory. The series of the other codes are released, and exist from the start.
 */
public final class RareRefusals
{
    private RareRefusals()
    {
    }

    /** True if the series of a code begin with its first refusal. */
    public static boolean has(final RefusalCode code)
    {
        return code.value() >= RefusalCode.STORE_AWAY.value() && code != RefusalCode.SBE_UNKNOWN &&
            code != RefusalCode.NULL_VAL;
    }
}
