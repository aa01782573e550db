package io.muster.game.guard;

import java.io.Serializable;
import java.lang.reflect.Method;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.AbstractList;
import java.util.Collections;
import java.util.List;
import java.util.RandomAccess;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The methods that {@link CallGuards} puts before, behind or in place of a game's calls of the JDK. The JDK has no
 * checks, so a player's number or text could make such a call fill the heap or run for hours. Within the budget of a
 * step, each method has the result of the JDK's method of the same name.
 */
public final class GuardedCalls
{
    /** A larger power, of about 40 million digits, stops the step. Nothing could stop its computation. */
    private static final long POWER_BITS_MAX = 1L << 27;
    /** A shorter list or text needs no checks while the JDK visits it once. */
    private static final int LONG_LENGTH = 1 << 16;
    private static final int ARRAY_OVERHEAD_BYTES = 20;

    private GuardedCalls()
    {
    }

    /** Precedes the allocation of an array. */
    public static void beforeArray(final int length, final int elementBytes)
    {
        GameThread.reserve((long)length * elementBytes);
    }

    /** Returns the size of one dimension of an array; NaN for a negative length, which the JVM refuses itself. */
    public static double bytesOf(final double elementBytes, final int length)
    {
        return length < 0 ? Double.NaN : ARRAY_OVERHEAD_BYTES + length * elementBytes;
    }

    /** Precedes a call by reflection. That call stays in the game's class, whose rights of access it needs. */
    public static void beforeInvoke(final Method method)
    {
        if ((method.getDeclaringClass() == System.class || method.getDeclaringClass() == Runtime.class) &&
            (method.getName().equals("exit") || method.getName().equals("halt")))
        {
            throw GameThread.stopStep("the game has called exit by reflection");
        }
    }

    public static void exit(final int status)
    {
        throw GameThread.stopStep("the game has called exit(" + status + ")");
    }

    public static void exit(final Runtime runtime, final int status)
    {
        exit(status);
    }

    public static void halt(final Runtime runtime, final int status)
    {
        exit(status);
    }

    public static String repeat(final String text, final int count)
    {
        beforeArray(count, text.length());
        return text.repeat(count);
    }

    public static BigInteger pow(final BigInteger base, final int exponent)
    {
        beforePower(base, exponent);
        return base.pow(exponent);
    }

    public static BigDecimal pow(final BigDecimal base, final int exponent)
    {
        beforePower(base.unscaledValue(), exponent);
        return base.pow(exponent);
    }

    /** Factors of two cost only a shift, and the JDK refuses at once a result that is beyond its range. */
    private static void beforePower(final BigInteger base, final int exponent)
    {
        final long bits = (base.abs().bitLength() - base.getLowestSetBit() - 1L) * exponent;
        if (bits > POWER_BITS_MAX && bits <= Integer.MAX_VALUE)
        {
            throw GameThread.stopStep("a power with the exponent " + exponent + " would not end in time");
        }
    }

    public static <T> List<T> nCopies(final int count, final T element)
    {
        final List<T> copies = Collections.nCopies(count, element);
        return count < LONG_LENGTH ? copies : new CheckedList<>(copies);
    }

    public static Matcher matcher(final Pattern pattern, final CharSequence text)
    {
        return pattern.matcher(new CheckedChars(text));
    }

    public static boolean matches(final String regex, final CharSequence text)
    {
        return matcher(Pattern.compile(regex), text).matches();
    }

    public static boolean matches(final String text, final String regex)
    {
        return matcher(Pattern.compile(regex), text).matches();
    }

    public static String replaceAll(final String text, final String regex, final String replacement)
    {
        return matcher(Pattern.compile(regex), text).replaceAll(replacement);
    }

    public static String replaceFirst(final String text, final String regex, final String replacement)
    {
        return matcher(Pattern.compile(regex), text).replaceFirst(replacement);
    }

    /** The JDK splits at one character without compiling a pattern. */
    public static String[] split(final String text, final String regex)
    {
        return regex.length() <= 2 && text.length() < LONG_LENGTH ? text.split(regex) :
            Pattern.compile(regex).split(new CheckedChars(text));
    }

    public static IntStream checked(final IntStream source)
    {
        return source.peek((it) -> GameThread.check());
    }

    public static LongStream checked(final LongStream source)
    {
        return source.peek((it) -> GameThread.check());
    }

    public static DoubleStream checked(final DoubleStream source)
    {
        return source.peek((it) -> GameThread.check());
    }

    public static <T> Stream<T> checked(final Stream<T> source)
    {
        return source.peek((it) -> GameThread.check());
    }

    private record CheckedChars(CharSequence text) implements CharSequence
    {
        @Override
        public int length()
        {
            return text.length();
        }

        @Override
        public char charAt(final int index)
        {
            GameThread.check();
            return text.charAt(index);
        }

        @Override
        public CharSequence subSequence(final int start, final int end)
        {
            GameThread.check();
            return text.subSequence(start, end);
        }

        @Override
        public String toString()
        {
            return text.toString();
        }
    }

    private static final class CheckedList<T> extends AbstractList<T> implements RandomAccess, Serializable
    {
        private static final long serialVersionUID = 1;

        private final transient List<T> list;

        CheckedList(final List<T> list)
        {
            this.list = list;
        }

        @Override
        public T get(final int index)
        {
            GameThread.check();
            return list.get(index);
        }

        @Override
        public int size()
        {
            return list.size();
        }

        @Override
        public Object[] toArray()
        {
            beforeArray(size(), Integer.BYTES);
            return list.toArray();
        }

        private Object writeReplace()
        {
            return list;
        }
    }
}
