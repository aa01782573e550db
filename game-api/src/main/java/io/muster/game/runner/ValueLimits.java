package io.muster.game.runner;

import io.muster.game.json.JsonText;
import io.muster.game.old.OldJarRule;
import io.muster.game.typed.Max;
import io.muster.game.typed.Range;

import java.lang.reflect.AnnotatedElement;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Checks values against {@link Range} and {@link Max}. The methods throw an IllegalArgumentException whose message
 * begins with the path of the value.
 *
 * @param range null without that annotation.
 * @param max   likewise.
 */
record ValueLimits(Range range, Max max, boolean limitsAllTexts)
{
    /** The default of {@link Max#text}. */
    private static final int TEXT_BYTES = 32;

    /** Checks the value of a field or a parameter of a class, with all records in it. */
    static void check(final Object value, final AnnotatedElement variable, final Class<?> owner, final String path)
    {
        new ValueLimits(variable.getAnnotation(Range.class), variable.getAnnotation(Max.class),
            !OldJarRule.UNCHECKED_LIMITS.holdsFor(owner)).check(value, path, true);
    }

    /** Checks a value that the author has made. @param owner a class of its project. */
    static void checkOwn(final Object value, final Class<?> owner, final String path)
    {
        if (!OldJarRule.UNCHECKED_LIMITS.holdsFor(owner))
        {
            new ValueLimits(null, null, true).check(value, path, true);
        }
    }

    private void check(final Object value, final String path, final boolean isOutermost)
    {
        if (value instanceof Optional<?> optional)
        {
            optional.ifPresent((it) -> check(it, path, isOutermost));
        }
        else if (value instanceof Record)
        {
            final RecordForm form = JsonValues.formOf(value.getClass());
            form.valuesOf(value)
                .forEach((name, it) -> check(it, form.fields.get(name), value.getClass(), path + "." + name));
        }
        else if (value instanceof List<?> list)
        {
            checkSize(list.size(), path, isOutermost);
            IntStream.range(0, list.size()).forEach((i) -> check(list.get(i), path + "[" + i + "]", false));
        }
        else if (value instanceof Map<?, ?> map)
        {
            checkSize(map.size(), path, isOutermost);
            map.keySet().forEach((key) -> check(key, "a key of " + path, false));
            map.forEach((key, it) -> check(it, path + "." + JsonText.shortened(key.toString()), false));
        }
        else if (value instanceof String text && max != null &&
            (isOutermost || limitsAllTexts || max.text() != TEXT_BYTES))
        {
            final int bytesMax = isOutermost ? max.value() : max.text();
            JsonValues.require(text.getBytes(StandardCharsets.UTF_8).length <= bytesMax, path,
                "must have at most " + bytesMax + " bytes");
        }
        else if (value instanceof Number number && range != null)
        {
            JsonValues.require(number.doubleValue() >= range.min() && number.doubleValue() <= range.max(), path,
                "must be from " + range.min() + " to " + range.max());
        }
    }

    private void checkSize(final int size, final String path, final boolean isOutermost)
    {
        if (max != null && isOutermost)
        {
            JsonValues.require(size <= max.value(), path, "must have at most " + max.value() + " elements");
        }
    }
}
