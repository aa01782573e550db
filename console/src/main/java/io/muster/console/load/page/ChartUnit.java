package io.muster.console.load.page;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.stream.IntStream;

/** The units of a report, and their numbers for people. */
enum ChartUnit
{
    COUNT(1_000, "", " K", " M"),
    MICROSECONDS(1_000, " µs", " ms", " s"),
    BYTES(1_024, " B", " KiB", " MiB", " GiB", " TiB"),
    PERCENT(1, "%");

    private static final MathContext DIGITS = new MathContext(3);

    private final int factor;
    private final List<String> suffixes;

    ChartUnit(final int factor, final String... suffixes)
    {
        this.factor = factor;
        this.suffixes = List.of(suffixes);
    }

    /** Returns three digits and a unit, or a dash for NaN. */
    String text(final double value)
    {
        if (!Double.isFinite(value))
        {
            return "–";
        }
        final int power = powerOf(value);
        return new BigDecimal(value / Math.pow(factor, power), DIGITS).stripTrailingZeros().toPlainString() +
            suffixes.get(power);
    }

    /** Returns the next number that is 1, 2 or 5 times a power of ten in the unit of the highest value. */
    double roundUp(final double value, final double highest)
    {
        final double unit = Math.pow(factor, powerOf(highest));
        final double decade = unit * Math.pow(10, Math.floor(Math.log10(value / unit)));
        return decade * IntStream.of(1, 2, 5).filter((digit) -> digit * decade >= value).findFirst().orElse(10);
    }

    private int powerOf(final double value)
    {
        int power = 0;
        while (power < suffixes.size() - 1 && value >= Math.pow(factor, power + 1))
        {
            power++;
        }
        return power;
    }
}
