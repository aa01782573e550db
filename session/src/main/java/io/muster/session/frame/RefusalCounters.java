package io.muster.session.frame;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.frame.RefusalSentences;
import io.muster.node.status.Counters;
import org.agrona.concurrent.status.AtomicCounter;

import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts the refusals that players received, by code. Shared by the event loops and the agent; the counters are atomic.
 */
public final class RefusalCounters
{
    /** Few of the codes from this code on ever close a connection, so their series begin with the first closing. */
    private static final RefusalCode FIRST_RARE_CLOSING = RefusalCode.STORE_AWAY;

    private final Counters counters;
    private final AtomicCounter[] byCode;
    private final AtomicLong[] closings;

    public RefusalCounters(final Counters counters)
    {
        this.counters = counters;
        final RefusalCode[] codes = RefusalCode.values();
        byCode = new AtomicCounter[codes.length];
        closings = new AtomicLong[codes.length];
        for (final RefusalCode code : codes)
        {
            if (code != RefusalCode.NONE && code != RefusalCode.NULL_VAL)
            {
                byCode[code.ordinal()] = counters.counter(
                    nameOf(code), "refusals sent to players: " + RefusalSentences.of(code));
                final boolean isRare = code.value() >= FIRST_RARE_CLOSING.value() && code != RefusalCode.SBE_UNKNOWN;
                closings[code.ordinal()] = isRare ? null : closingsOf(code);
            }
        }
        byCode[RefusalCode.NULL_VAL.ordinal()] = byCode[RefusalCode.SBE_UNKNOWN.ordinal()];
        closings[RefusalCode.NULL_VAL.ordinal()] = closings[RefusalCode.SBE_UNKNOWN.ordinal()];
    }

    /** Returns the name of a code's counter, such as {@code refused_rate_limited_total}. */
    public static String nameOf(final RefusalCode code)
    {
        return "refused_" + code.name().toLowerCase(Locale.ROOT) + "_total";
    }

    /** Returns how many refusals with this code were sent since the start. */
    public long total(final RefusalCode code)
    {
        return byCode[code.ordinal()].get();
    }

    void count(final RefusalCode code)
    {
        byCode[code.ordinal()].increment();
    }

    void countClosing(final RefusalCode code)
    {
        count(code);
        final AtomicLong common = closings[code.ordinal()];
        (common == null ? closingsOf(code) : common).incrementAndGet();
    }

    private AtomicLong closingsOf(final RefusalCode code)
    {
        return counters.sample("muster_session_closings_total",
            "connections that the node closed, by code; they count as refusals too", "code", code.name());
    }
}
