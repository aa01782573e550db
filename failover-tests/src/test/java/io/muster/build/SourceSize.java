package io.muster.build;

/**
 * A measured size.
 *
 * @param measure the kind of size, in one word: file-lines, method-lines and so on.
 * @param where   file, or file and method, without spaces.
 * @param value   the measured value.
 * @param max     the limit.
 */
record SourceSize(String measure, String where, int value, int max)
{
    boolean isTooLarge()
    {
        return value > max;
    }

    String key()
    {
        return measure + ' ' + where;
    }
}
