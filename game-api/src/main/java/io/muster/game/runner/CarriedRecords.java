package io.muster.game.runner;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.charset.StandardCharsets;
import java.util.Map;

/** Converts between a record and the JSON that parameters and join data carry from one instance to another. */
public final class CarriedRecords
{
    private CarriedRecords()
    {
    }

    /** @throws IllegalArgumentException when the record has a value that JSON lacks, or that violates its limits. */
    public static DirectBuffer bytesOf(final Record value)
    {
        checkLimits(value);
        return new UnsafeBuffer(Json.print(JsonValues.treeOf(value)).getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Returns the record in some bytes, or null if they are no such record. The bytes may be from a player, so they
     * never cause an exception. They may also be from another version of the game, so a missing field has its default.
     */
    public static <T extends Record> T read(final DirectBuffer bytes, final Class<T> record)
    {
        final String name = record.getSimpleName();
        ConfigTypes.check(name, record);
        try
        {
            if (!(Json.parse(name, bytes.getStringWithoutLengthUtf8(0, bytes.capacity())) instanceof Map<?, ?> members))
            {
                return null;
            }
            final T value = record.cast(JsonValues.LENIENT.valueOf(members, record, name));
            checkLimits(value);
            return value;
        }
        catch (final RuntimeException malformed)
        {
            return null;
        }
    }

    private static void checkLimits(final Record value)
    {
        ValueLimits.check(value, value.getClass(), value.getClass(), value.getClass().getSimpleName());
    }
}
