package io.muster.benchmarks.capture;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

class GeometricMeanTest
{
    private static final double TOLERANCE = 1e-9;

    @Test
    void shouldTreatTwiceAndHalfAsEquallyDistant()
    {
        final GeometricMean ratio = GeometricMean.of(new double[]{Math.log(2), Math.log(0.5)});

        assertEquals(1, ratio.mean(), TOLERANCE);
        assertEquals(Math.log(2), ratio.standardError(), TOLERANCE);
    }

    /** The logarithms of 2, 4 and 16 are 1, 2 and 4 times ln 2: their variance is 7/3, that of their mean 7/9. */
    @Test
    void shouldComputeTheStandardErrorOfTheMean()
    {
        final GeometricMean ratio = GeometricMean.of(new double[]{Math.log(2), Math.log(4), Math.log(16)});

        assertEquals(Math.cbrt(128), ratio.mean(), TOLERANCE);
        assertEquals(ratio.mean() * Math.log(2) * Math.sqrt(7) / 3, ratio.standardError(), TOLERANCE);
    }
}
