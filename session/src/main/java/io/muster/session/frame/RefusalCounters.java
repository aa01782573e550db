package io.muster.session.frame;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.frame.RefusalSentences;
import io.muster.node.metrics.RareRefusals;
import io.muster.node.status.Counters;
import org.agrona.concurrent.status.AtomicCounter;

import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * Counts the refusals that players received, by code. Shared by the event loops and the agent; the counters are atomic.
 */
public final class RefusalCounters
{
    private final Counters counters;
    private final AtomicReferenceArray<AtomicCounter> byCode;
    private final AtomicLong[] closings;

    public RefusalCounters(final Counters counters)
    {
        this.counters = counters;
        final RefusalCode[] codes = RefusalCode.values();
        byCode = new AtomicReferenceArray<>(codes.length);
        closings = new AtomicLong[codes.length];
        for (final RefusalCode code : codes)
        {
            if (code != RefusalCode.NONE && code != RefusalCode.NULL_VAL && !RareRefusals.has(code))
            {
                create(code);
                closings[code.ordinal()] = closingsOf(code);
            }
        }
        byCode.set(RefusalCode.NULL_VAL.ordinal(), byCode.get(RefusalCode.SBE_UNKNOWN.ordinal()));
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
        final AtomicCounter counter = byCode.get(code.ordinal());
        return counter == null ? 0 : counter.get();
    }

    void count(final RefusalCode code)
    {
        final AtomicCounter counter = byCode.get(code.ordinal());
        (counter == null ? create(code) : counter).increment();
    }

    void countClosing(final RefusalCode code)
    {
        count(code);
        final AtomicLong common = closings[code.ordinal()];
        (common == null ? closingsOf(code) : common).incrementAndGet();
    }

    private synchronized AtomicCounter create(final RefusalCode code)
    {
        if (byCode.get(code.ordinal()) == null)
        {
            byCode.set(code.ordinal(),
                counters.counter(nameOf(code), "refusals sent to players: " + RefusalSentences.of(code)));
        }
        return byCode.get(code.ordinal());
    }

    private AtomicLong closingsOf(final RefusalCode code)
    {
        return counters.sample("muster_session_closings_total",
            "connections that the node closed, by code; they count as refusals too", "code", code.name());
    }
}
