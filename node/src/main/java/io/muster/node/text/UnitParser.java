package io.muster.node.text;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses numbers, durations and sizes as people write them, for settings and for options of commands.
 * <p>
 * Each method throws an {@link IllegalArgumentException} whose message continues a sentence that begins with the text,
 * such as {@code is not a whole number}.
 */
public final class UnitParser
{
    private static final int LENGTH_MAX = 64;
    private static final String WHOLE = "is not a whole number";
    private static final String DURATION = "is not a duration such as 500ms or 10s";
    private static final String SIZE = "is not a size in bytes such as 1408, 64k or 2m";

    private static final Pattern QUANTITY =
        Pattern.compile("\\+?(\\.?\\d(?:[\\d.,_' ]*\\d)?(?:[eE][+-]?\\d{1,2})?) ?(\\p{L}*)");
    private static final Pattern BETWEEN_QUANTITIES = Pattern.compile("(?<=\\p{L})(?<!\\d[eE]) ?(?=\\d)");
    private static final Pattern PLAIN = Pattern.compile("(\\d+(\\.\\d+)?|\\.\\d+)([eE].*)?");
    /** A point or a comma before three digits separates thousands in some countries, and decimals in others. */
    private static final Pattern ONE_GROUP = Pattern.compile("([1-9]\\d{0,2})([.,])(\\d{3})");
    private static final Pattern GROUPS =
        Pattern.compile("[1-9]\\d{0,2}([.,' ])\\d{3}(\\1\\d{3})*|[1-9]\\d?(,\\d\\d)+,\\d{3}");

    private static final List<Unit> TIMES = List.of(
        new Unit("y", TimeUnit.DAYS.toNanos(365), "(?i)y|yrs?|years?"),
        new Unit("w", TimeUnit.DAYS.toNanos(7), "(?i)w|wks?|weeks?"),
        new Unit("d", TimeUnit.DAYS.toNanos(1), "(?i)d|days?"),
        new Unit("h", TimeUnit.HOURS.toNanos(1), "(?i)h|hrs?|hours?"),
        new Unit("m", TimeUnit.MINUTES.toNanos(1), "m|(?i:mins?|minutes?)"),
        new Unit("s", TimeUnit.SECONDS.toNanos(1), "(?i)s|secs?|seconds?"),
        new Unit("ms", TimeUnit.MILLISECONDS.toNanos(1), "(?i)ms|msecs?|milli(second)?s?"),
        new Unit("us", TimeUnit.MICROSECONDS.toNanos(1), "(?i)[u\u00B5\u03BC]s|micro(second)?s?"),
        new Unit("ns", 1, "(?i)ns|nano(second)?s?"));
    private static final List<Unit> SIZES = List.of(
        new Unit("e", 1L << 60, "(?i)e|eib?|exbibytes?"),
        new Unit("p", 1L << 50, "(?i)p|pib?|pebibytes?"),
        new Unit("t", 1L << 40, "(?i)t|tib?|tebibytes?"),
        new Unit("g", 1L << 30, "(?i)g|gib?|gibibytes?"),
        new Unit("m", 1L << 20, "(?i)m|mib?|mebibytes?"),
        new Unit("k", 1L << 10, "(?i)k|kib?|kibibytes?"),
        new Unit("", 1, "(?i)b?|bytes?"),
        new Unit("kB", 1_000L, "kB|(?i:kilobytes?)"),
        new Unit("MB", 1_000_000L, "MB|(?i:megabytes?)"),
        new Unit("GB", 1_000_000_000L, "GB|(?i:gigabytes?)"),
        new Unit("TB", 1_000_000_000_000L, "TB|(?i:terabytes?)"),
        new Unit("PB", 1_000_000_000_000_000L, "PB|(?i:petabytes?)"),
        new Unit("EB", 1_000_000_000_000_000_000L, "EB|(?i:exabytes?)"));

    private UnitParser()
    {
    }

    /** Returns a number such as {@code -5}, {@code 30_000} or {@code 1e6}. */
    public static long wholeNumber(final String text)
    {
        final String plain = plain(text, WHOLE);
        final boolean isNegative = plain.startsWith("-");
        final Matcher quantity = quantity(isNegative ? plain.substring(1) : plain, WHOLE);
        require(quantity.group(2).isEmpty(), WHOLE);
        final BigDecimal number = number(quantity.group(1), "", true, WHOLE);
        require(number.stripTrailingZeros().scale() <= 0, WHOLE);
        return roundedDown(isNegative ? number.negate() : number, WHOLE);
    }

    /** Returns a duration such as {@code 500ms}, {@code 1.5 seconds} or {@code 1h30m} in nanoseconds. */
    public static long durationNs(final String text)
    {
        BigDecimal sumNs = BigDecimal.ZERO;
        for (final String part : BETWEEN_QUANTITIES.split(plain(text, DURATION)))
        {
            final Matcher quantity = quantity(part, DURATION);
            final String unit = quantity.group(2);
            final BigDecimal number = number(quantity.group(1), unit, false, DURATION);
            require(!unit.isEmpty() || number.signum() == 0, DURATION + ": the unit is missing");
            require(!unit.equals("M"), "is ambiguous: M may mean minutes or months; write m or d");
            sumNs = sumNs.add(unit.isEmpty() ? number : number.multiply(factorOf(unit, TIMES, DURATION)));
        }
        return roundedDown(sumNs, DURATION);
    }

    /** Returns a size such as {@code 64k}, {@code 2GiB} or {@code 1.5 MB}, with the factors that HOCON defines. */
    public static long bytes(final String text)
    {
        final Matcher quantity = quantity(plain(text, SIZE), SIZE);
        final String unit = quantity.group(2);
        if (unit.matches("KB|[kKmMgGtT]b|[mgt]B"))
        {
            final String prefix = unit.substring(0, 1).toUpperCase(Locale.ROOT);
            throw new IllegalArgumentException("is ambiguous: write " + prefix + "iB for factors of 1,024, or " +
                prefix.replace('K', 'k') + "B for factors of 1,000");
        }
        final BigDecimal factor = factorOf(unit, SIZES, SIZE);
        final boolean isWhole = factor.equals(BigDecimal.ONE);
        final BigDecimal number = number(quantity.group(1), unit, isWhole, SIZE);
        require(!isWhole || number.stripTrailingZeros().scale() <= 0, SIZE);
        return roundedDown(number.multiply(factor), SIZE);
    }

    /** Returns a duration in the largest unit that gives a whole number. */
    public static String durationText(final long durationNs)
    {
        return durationNs == 0 ? "0s" :
            shortest(durationNs, TIMES.stream().dropWhile((unit) -> !unit.symbol.equals("h")).toList());
    }

    /** Returns a size in the largest unit with factors of 1,024 that gives a whole number. */
    public static String bytesText(final long bytes)
    {
        return bytes == 0 ? "0" : shortest(bytes, SIZES);
    }

    private static String shortest(final long value, final List<Unit> units)
    {
        final Unit unit = units.stream().filter((it) -> value % it.factor == 0).findFirst().orElseThrow();
        return value / unit.factor + unit.symbol;
    }

    /** Replaces the spaces, digits and signs of other scripts and of word processors by those of ASCII. */
    private static String plain(final String text, final String refusal)
    {
        require(text.length() <= LENGTH_MAX, refusal);
        final StringBuilder plain = new StringBuilder();
        TextFile.strip(text).chars().forEach(
            (c) -> plain.appendCodePoint(Character.isDigit(c) ? '0' + Character.digit(c, 10) : c));
        return plain.toString().replaceAll("\\h+", " ").replace('\u2212', '-').replace('\u2019', '\'')
            .replaceAll("(?<=\\d)_(?=\\d)", "");
    }

    private static Matcher quantity(final String text, final String refusal)
    {
        final Matcher quantity = QUANTITY.matcher(text);
        require(quantity.matches(), refusal);
        return quantity;
    }

    /**
     * Returns the value of digits with separators. Nobody gives a whole number three decimals after a comma, so there
     * the comma separates thousands. The point stays ambiguous, since HOCON and JSON read 30.000 as 30.
     */
    private static BigDecimal number(
        final String digits, final String unit, final boolean isWhole, final String refusal)
    {
        final Matcher group = ONE_GROUP.matcher(digits);
        if (group.matches() && !(isWhole && group.group(2).equals(",")))
        {
            final String decimal = new BigDecimal(digits.replace(',', '.')).stripTrailingZeros().toPlainString();
            throw new IllegalArgumentException("is ambiguous: '" + group.group(2) + "' may separate thousands or " +
                "decimals; write " + group.group(1) + group.group(3) + unit +
                (isWhole && decimal.contains(".") ? "" :
                " or " + (ONE_GROUP.matcher(decimal).matches() ? decimal + "0" : decimal) + unit));
        }
        if (GROUPS.matcher(digits).matches())
        {
            return new BigDecimal(digits.replaceAll("\\D", ""));
        }
        require(!digits.contains(","),
            "is ambiguous: a comma may separate decimals, thousands or values; write decimals with a point");
        require(PLAIN.matcher(digits).matches(), refusal);
        return new BigDecimal(digits);
    }

    private static BigDecimal factorOf(final String unit, final List<Unit> units, final String refusal)
    {
        return units.stream().filter((it) -> it.names.matcher(unit).matches()).findFirst()
            .map((it) -> BigDecimal.valueOf(it.factor))
            .orElseThrow(() -> new IllegalArgumentException(refusal + ": the unit " + unit + " is unknown"));
    }

    /** A value must not become 0 by rounding, since 0 often means that there is no limit. */
    private static long roundedDown(final BigDecimal number, final String refusal)
    {
        final BigInteger whole = number.toBigInteger();
        require(whole.bitLength() < Long.SIZE, refusal + ": it is too large");
        require(whole.signum() == number.signum(), refusal + ": it is too small");
        return whole.longValue();
    }

    private static void require(final boolean holds, final String refusal)
    {
        if (!holds)
        {
            throw new IllegalArgumentException(refusal);
        }
    }

    private record Unit(String symbol, long factor, Pattern names)
    {
        Unit(final String symbol, final long factor, final String names)
        {
            this(symbol, factor, Pattern.compile(names));
        }
    }
}
