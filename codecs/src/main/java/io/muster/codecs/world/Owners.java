package io.muster.codecs.world;

import io.muster.codecs.match.TextHash;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * The ids of owners in the store that are no accounts. The id of an account is below 2^53, and the highest byte keeps
 * all other kinds apart. Stored data depends on these rules, so they never change.
 */
public final class Owners
{
    /** The kinds from this number on are those of chat channels. */
    static final long FIRST_CHANNEL = 16;
    static final int KIND_SHIFT = 56;
    static final long KEY_MASK = (1L << KIND_SHIFT) - 1;

    private static final long GUILD = 1;
    private static final long BOARD = 2;
    private static final long SERVICE = 3;
    private static final long SHARED = 4;
    private static final String GUILD_KEY = "guild/";

    private Owners()
    {
    }

    /** True if an owner is an account. */
    public static boolean isAccount(final long owner)
    {
        return owner > 0 && owner >>> KIND_SHIFT == 0;
    }

    public static long ofGuild(final long guildId)
    {
        return of(GUILD, guildId);
    }

    /** Returns the id of the guild that an owner stands for, or 0 for another kind of owner. */
    public static long guildIdOf(final long owner)
    {
        return owner >>> KIND_SHIFT == GUILD ? owner & KEY_MASK : 0;
    }

    /** Returns the owner of one season of a leaderboard. @param board any number that identifies the board. */
    public static long ofBoard(final long board, final long season)
    {
        return of(BOARD, TextHash.mix(TextHash.mix(board) + season));
    }

    /** Returns the owner of data that the whole cluster shares. @param name a constant, such as {@code reports}. */
    public static long ofService(final String name)
    {
        return of(SERVICE, TextHash.of(name));
    }

    /** Returns a shared owner of services. A player may choose its key, so nobody must be able to find a collision. */
    public static long ofShared(final String key)
    {
        try
        {
            return key.startsWith(GUILD_KEY) ? ofGuild(Long.parseLong(key.substring(GUILD_KEY.length()))) :
                of(SHARED, ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(key.getBytes(UTF_8))).getLong());
        }
        catch (final NoSuchAlgorithmException ex)
        {
            throw new IllegalStateException(ex);
        }
    }

    /** True for a guild, and for any other owner of {@link #ofShared}. */
    public static boolean isShared(final long owner)
    {
        return owner >>> KIND_SHIFT == SHARED || owner >>> KIND_SHIFT == GUILD;
    }

    static long of(final long kind, final long key)
    {
        return kind << KIND_SHIFT | key & KEY_MASK;
    }
}
