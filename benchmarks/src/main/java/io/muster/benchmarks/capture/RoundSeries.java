package io.muster.benchmarks.capture;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;

/** All rounds of one load with capture off, or with capture on. */
final class RoundSeries
{
    private final List<MeasuredRound> rounds = new ArrayList<>();

    void add(final MeasuredRound round)
    {
        rounds.add(round);
    }

    int count()
    {
        return rounds.size();
    }

    /** Returns the median of the rounds' values, which is robust against rounds disturbed by other processes. */
    double median(final ToDoubleFunction<MeasuredRound> value)
    {
        return median(rounds.stream().mapToDouble(value).toArray());
    }

    /** Returns the geometric mean. The quotient of two series' means equals their {@link #ratioTo}. */
    double mean(final ToDoubleFunction<MeasuredRound> value)
    {
        return GeometricMean.of(rounds.stream().mapToDouble((round) -> Math.log(atLeastOne(value,
            round))).toArray()).mean();
    }

    /** True if there was a round without any packet. */
    boolean hasStalled()
    {
        return rounds.stream().anyMatch((round) -> round.packets() == 0);
    }

    private static double atLeastOne(final ToDoubleFunction<MeasuredRound> value, final MeasuredRound round)
    {
        return Math.max(1, value.applyAsDouble(round));
    }

    /** Returns the mean ratio of each round to the adjacent one of the other kind. */
    GeometricMean ratioTo(final RoundSeries other, final ToDoubleFunction<MeasuredRound> value)
    {
        final double[] logarithms = new double[rounds.size()];
        for (int i = 0; i < logarithms.length; i++)
        {
            logarithms[i] = Math.log(atLeastOne(value, rounds.get(i)) / atLeastOne(value, other.rounds.get(i)));
        }
        return GeometricMean.of(logarithms);
    }

    double perPacket(final ToLongFunction<MeasuredRound> value)
    {
        final double packets = rounds.stream().mapToLong(MeasuredRound::packets).sum();
        return rounds.stream().mapToLong(value).sum() / Math.max(1, packets);
    }

    double perSecond(final ToLongFunction<MeasuredRound> value)
    {
        return rounds.stream().mapToLong(value).sum() / rounds.stream().mapToDouble(MeasuredRound::seconds).sum();
    }

    private static double median(final double[] values)
    {
        Arrays.sort(values);
        final int middle = values.length / 2;
        return values.length % 2 == 1 ? values[middle] : (values[middle - 1] + values[middle]) / 2;
    }
}
