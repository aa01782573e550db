package io.muster.console.command;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;

/**
 * Repeats a piece of work until its rate is steady, so that a benchmark measures the program and not the JIT compiler.
 * <p>
 * The rate is steady when the mean of the latest samples differs by at most 5 % from the mean of as many samples before
 * them. This must hold for more than half as many samples in a row, because a rising rate can meet it once by chance.
 * On a busy machine that may never happen, so the time is limited. Owned by the thread that measures.
 */
public final class WarmUp
{
    private static final double DIFFERENCE_MAX = 0.05;

    private final int samplesCompared;
    private final long timeMaxNs;
    private boolean isSteady = true;

    /**
     * @param samplesCompared number of samples in each of the two means; 1 if a sample takes many seconds.
     * @param secondsMax      time limit of each warm-up. The last sample may exceed it.
     */
    public WarmUp(final int samplesCompared, final int secondsMax)
    {
        this.samplesCompared = samplesCompared;
        timeMaxNs = TimeUnit.SECONDS.toNanos(secondsMax);
    }

    /**
     * Repeats the work, at least once, until its rate is steady or the time limit is reached.
     *
     * @param sample does the work once, and returns its rate.
     * @return the rate of the last sample.
     */
    public double run(final DoubleSupplier sample)
    {
        final long startNs = System.nanoTime();
        final List<Double> rates = new ArrayList<>();
        int steadySamples = 0;
        do
        {
            rates.add(sample.getAsDouble());
            steadySamples = isSteady(rates) ? steadySamples + 1 : 0;
        }
        while (steadySamples <= samplesCompared / 2 && System.nanoTime() - startNs < timeMaxNs);
        isSteady &= steadySamples > samplesCompared / 2;
        return rates.get(rates.size() - 1);
    }

    /** True if each warm-up so far has ended with a steady rate. */
    public boolean isSteady()
    {
        return isSteady;
    }

    private boolean isSteady(final List<Double> rates)
    {
        final int end = rates.size();
        if (end < 2 * samplesCompared)
        {
            return false;
        }
        final double latest = mean(rates.subList(end - samplesCompared, end));
        final double before = mean(rates.subList(end - 2 * samplesCompared, end - samplesCompared));
        return latest > 0 && Math.abs(latest - before) <= DIFFERENCE_MAX * before;
    }

    private static double mean(final List<Double> rates)
    {
        return rates.stream().mapToDouble(Double::doubleValue).average().orElseThrow();
    }
}
