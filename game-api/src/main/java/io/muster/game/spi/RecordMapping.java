package io.muster.game.spi;

import org.agrona.DirectBuffer;

import java.util.Map;

/**
 * Converts between records and their JSON. Each method serves a method of the API, which describes the rules.
 *
 * @param <A> the account.
 * @param <C> a change of the account.
 */
public interface RecordMapping<A, C>
{
    /** Finds the mapping by its class name, because a repacked jar often loses {@code META-INF/services}. */
    @SuppressWarnings("unchecked")
    static <A, C> RecordMapping<A, C> ofRunner()
    {
        try
        {
            return (RecordMapping<A, C>)Class.forName("io.muster.game.spi.provider.JsonRecords")
                .getConstructor().newInstance();
        }
        catch (final ReflectiveOperationException ex)
        {
            throw new IllegalStateException("the class path lacks a part of muster-game-api", ex);
        }
    }

    String collectionOf(Class<?> record);

    <T> T load(A account, Class<T> record, String name);

    C saving(A account, String name, Record value);

    C[] trade(Map<String, Long> given, long otherAccountId, Map<String, Long> wanted, String reason);

    <T extends Record> T config(Class<T> record);

    DirectBuffer bytesOf(Record value);

    <T extends Record> T read(DirectBuffer bytes, Class<T> record);
}
