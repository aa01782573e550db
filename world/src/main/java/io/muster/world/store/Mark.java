package io.muster.world.store;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.Writers;

import java.util.concurrent.TimeUnit;

/**
 * The last write of one writer to one owner, by which the store recognises a repeat.
 *
 * @param digest of the contents of the write.
 * @param code   NONE if the write was stored, or the reason why not.
 */
record Mark(long writer, long number, long digest, RefusalCode code, long version, long timeMs)
{
    /** A backend deletes a mark after this time. A later repeat is applied again. */
    static final long KEPT_MS = TimeUnit.DAYS.toMillis(30);
    /** Marks of an owner whose writers its clients have drawn. Beyond this limit a backend deletes the oldest. */
    static final int PLAYERS_MAX = 64;
    static final long FIRST_PLAYER = Writers.ofPlayer(0);
    static final long LAST_PLAYER = Writers.ofPlayer(-1);

    boolean isOfPlayer()
    {
        return isPlayer(writer);
    }

    static boolean isPlayer(final long writer)
    {
        return writer >= FIRST_PLAYER && writer <= LAST_PLAYER;
    }
}
