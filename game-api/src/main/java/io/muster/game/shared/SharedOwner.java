package io.muster.game.shared;

/**
 * An owner of documents, balances and timers that is no account. Every such owner exists and is empty at first, apart
 * from a guild. A call that uses an owner with a wrong name is refused with {@code WRITE_MALFORMED}, so the id may come
 * from a player.
 *
 * @param kind 1 to 12 of {@code a-z 0-9 -}, such as {@code lot}.
 * @param id   1 to 35 bytes.
 */
public record SharedOwner(String kind, String id)
{
    /** Returns the owner with a number as its id. */
    public static SharedOwner of(final String kind, final long id)
    {
        return new SharedOwner(kind, Long.toString(id));
    }

    /** Returns the owner with a text as its id. */
    public static SharedOwner of(final String kind, final String id)
    {
        return new SharedOwner(kind, id);
    }

    /** Returns a guild. Its balances are those of its bank. */
    public static SharedOwner guild(final long guildId)
    {
        return of("guild", guildId);
    }

    /** Returns the key, such as {@code lot/4711}. */
    @Override
    public String toString()
    {
        return kind + "/" + id;
    }
}
