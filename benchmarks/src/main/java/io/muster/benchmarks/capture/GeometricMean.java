package io.muster.benchmarks.capture;

import java.util.Arrays;

/**
 * The geometric mean of ratios: twice as fast and half as fast have the same distance from 1.
 *
 * @param standardError of the mean: in two of three cases it is no further from the limit of infinitely many ratios.
 */
record GeometricMean(double mean, double standardError)
{
    /** @param logarithms of at least two ratios. */
    static GeometricMean of(final double[] logarithms)
    {
        final int count = logarithms.length;
        final double mean = Arrays.stream(logarithms).average().orElseThrow();
        final double squares = Arrays.stream(logarithms).map((each) -> (each - mean) * (each - mean)).sum();
        return new GeometricMean(Math.exp(mean), Math.exp(mean) * Math.sqrt(squares / (count - 1) / count));
    }
}
