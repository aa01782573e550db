package io.muster.master.operator;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;

/** The parameters of an operator's request. Each method throws IllegalArgumentException with a sentence. */
final class RequestParameters
{
    private final Map<String, String> values;

    RequestParameters(final Map<String, String> values)
    {
        this.values = values;
    }

    /** Returns a number that is not negative. @param absent if there is none; null if it is required. */
    long number(final String name, final Long absent)
    {
        final String value = values.get(name);
        if (value == null && absent != null)
        {
            return absent;
        }
        if (value == null || !value.matches("[0-9]{1,18}"))
        {
            throw new IllegalArgumentException(name + " must be a number of up to 18 digits");
        }
        return Long.parseLong(value);
    }

    /** Returns a number that is not negative. @param absent if there is none; null if it is required. */
    int integer(final String name, final Integer absent)
    {
        final long value = number(name, absent == null ? null : absent.longValue());
        if (value > Integer.MAX_VALUE)
        {
            throw new IllegalArgumentException(name + " is too large");
        }
        return (int)value;
    }

    /** Returns a value of an enum of the schema, in lower case. @param absent if there is none; null if required. */
    <E extends Enum<E>> E word(final String name, final Class<E> type, final E absent)
    {
        final String value = values.get(name);
        if (value == null && absent != null)
        {
            return absent;
        }
        return Arrays.stream(type.getEnumConstants())
            .filter((it) -> !it.name().equals("NULL_VAL") && !it.name().equals("SBE_UNKNOWN"))
            .filter((it) -> it.name().toLowerCase(Locale.ROOT).equals(value)).findFirst()
            .orElseThrow(() -> new IllegalArgumentException(name + " cannot be '" + value + "'"));
    }

    /** Returns a text as UTF-8, empty if there is none. */
    byte[] text(final String name, final int bytesMax)
    {
        final String value = values.getOrDefault(name, "");
        final byte[] text = value.getBytes(StandardCharsets.UTF_8);
        if (text.length > bytesMax)
        {
            throw new IllegalArgumentException(name + " has " + text.length + " bytes, at most " + bytesMax);
        }
        if (value.chars().anyMatch(Character::isISOControl))
        {
            throw new IllegalArgumentException(name + " must not have control characters");
        }
        return text;
    }
}
