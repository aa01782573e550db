package io.muster.bots.load;

import org.HdrHistogram.Histogram;

import java.util.Map;

/**
 * The measurements of all players in one second of the wall clock, so that those of several processes can be added.
 *
 * @param refusals    by the name of their code.
 * @param responsesUs response times of the replies that arrived in this second.
 */
public record LoadInterval(
    long epochS, Map<LoadCount, Long> counts, Map<String, Long> refusals, Map<ResponseKind, Histogram> responsesUs)
{
    /** Precision of the histograms: values are at most 1% too high. */
    public static final int DIGITS = 2;
}
