package io.muster.console.command;

import io.muster.node.text.TextFile;
import io.muster.node.text.UnitParser;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.TypeConversionException;

import java.lang.reflect.Field;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Applies the {@link OptionRange} of each option: documents it on the help page, and checks the given value. */
final class OptionRangeValidator
{
    private static final Map<String, TimeUnit> TIME_UNITS =
        Map.of("s", TimeUnit.SECONDS, "min", TimeUnit.MINUTES, "days", TimeUnit.DAYS);

    private OptionRangeValidator()
    {
    }

    /** Appends range, unit and default to the description of each numeric option. */
    static void describe(final CommandSpec spec)
    {
        for (final OptionSpec option : List.copyOf(spec.options()))
        {
            final OptionRange range = rangeOf(option);
            if (range != null)
            {
                final String unit = range.unit().isEmpty() ? "" : " " + range.unit();
                final String standard = option.defaultValue() == null ? "" : ", default: " + option.defaultValue();
                final String limits = " (" + text(range.min()) + " to " + text(range.max()) + unit + standard + ")";
                final String[] lines = option.description().clone();
                lines[lines.length - 1] += limits;
                spec.remove(option);
                final OptionSpec.Builder described = option.toBuilder().description(lines);
                if (TIME_UNITS.containsKey(range.unit()))
                {
                    described.converters((text) -> time(text, TIME_UNITS.get(range.unit()), option.type()));
                }
                spec.addOption(described.build());
            }
        }
    }

    /** Reads an option that counts a unit of time. It also takes a duration such as {@code 60s} or {@code 2h}. */
    private static Object time(final String text, final TimeUnit unit, final Class<?> type)
    {
        final boolean isDuration = text.matches(".*\\d.*\\p{L}");
        final long durationNs = isDuration ? new DurationConverter().convert(text) : 0;
        if (type == double.class || type == Double.class)
        {
            return isDuration ? (double)durationNs / unit.toNanos(1) : decimal(text);
        }
        if (durationNs % unit.toNanos(1) != 0)
        {
            throw new TypeConversionException(
                "'" + text + "' is not a whole number of " + unit.name().toLowerCase(Locale.ROOT));
        }

        return (int)number(
            isDuration ? Long.toString(durationNs / unit.toNanos(1)) : text, Integer.MIN_VALUE, Integer.MAX_VALUE);
    }

    /** @throws ParameterException that names the option and its range. */
    static void check(final CommandLine command)
    {
        for (final OptionSpec option : command.getCommandSpec().options())
        {
            final OptionRange range = rangeOf(option);
            if (range != null && option.getValue() instanceof Number given &&
                !(given.doubleValue() >= range.min() && given.doubleValue() <= range.max()))
            {
                throw new ParameterException(command, option.longestName() + " is from " + text(range.min()) + " to " +
                    text(range.max()) + ", not " + given);
            }
        }
    }

    private static OptionRange rangeOf(final OptionSpec option)
    {
        return option.userObject() instanceof Field field ? field.getAnnotation(OptionRange.class) : null;
    }

    private static String text(final double number)
    {
        return number == Math.rint(number) ? Long.toString((long)number) : Double.toString(number);
    }

    /** Accepts whole numbers as a settings file does, such as 1,000,000 and 1_000_000. */
    static void acceptSeparators(final CommandLine command)
    {
        command.registerConverter(int.class, (text) -> (int)number(text, Integer.MIN_VALUE, Integer.MAX_VALUE));
        command.registerConverter(Integer.class, (text) -> (int)number(text, Integer.MIN_VALUE, Integer.MAX_VALUE));
        command.registerConverter(long.class, (text) -> number(text, Long.MIN_VALUE, Long.MAX_VALUE));
        command.registerConverter(Long.class, (text) -> number(text, Long.MIN_VALUE, Long.MAX_VALUE));
        command.registerConverter(double.class, OptionRangeValidator::decimal);
        command.registerConverter(Double.class, OptionRangeValidator::decimal);
    }

    private static long number(final String text, final long min, final long max)
    {
        final long number;
        try
        {
            number = UnitParser.wholeNumber(text);
        }
        catch (final IllegalArgumentException ex)
        {
            throw new TypeConversionException("'" + text + "' " + ex.getMessage());
        }
        if (number < min || number > max)
        {
            throw new TypeConversionException("'" + text + "' is not a whole number from " + min + " to " + max);
        }
        return number;
    }

    /** An option with decimals has always read a point as the decimal point, and scripts rely on that. */
    private static double decimal(final String text)
    {
        try
        {
            return Double.parseDouble(TextFile.strip(text).replaceAll("(?<=\\d)_(?=\\d)", ""));
        }
        catch (final NumberFormatException ex)
        {
            throw new TypeConversionException("'" + text + "' " + (text.contains(",") ?
                "is ambiguous: write decimals with a point, and thousands without a comma" : "is not a number"));
        }
    }
}
