package io.muster.world.store;

import io.muster.codecs.RefusalCode;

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
}
