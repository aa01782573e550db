package io.muster.game.store;

import io.muster.codecs.WriteOwnerDecoder;
import io.muster.game.spool.Spool;
import io.muster.game.spool.SpoolEntry;
import io.muster.game.store.OwnerLane.SpooledWrite;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The entries that an earlier process has left in the spool, until the saved games have resumed. Such a game repeats
 * its writes without an outcome. It takes the entries over instead of adding copies, since the store remembers the
 * outcome of only the last write of a seat.
 */
final class EarlierWrites
{
    private final Map<WriteId, SpooledWrite> unclaimed = new HashMap<>();
    private final Map<WriteId, SpoolEntry> releases = new LinkedHashMap<>();
    private final Spool spool;
    private final OwnerWrites writes;

    private record WriteId(long owner, long writer, long number)
    {
    }

    /** Queues the writes, but not the deferred releases. */
    EarlierWrites(final Spool spool, final OwnerWrites writes, final List<SpoolEntry> recovered)
    {
        this.spool = spool;
        this.writes = writes;
        for (final SpoolEntry entry : recovered)
        {
            final WriteOwnerDecoder write = WriteMessages.decode(spool.read(entry));
            final WriteId id = new WriteId(write.owner(), write.writer(), write.number());
            if (!entry.isDeferred())
            {
                unclaimed.putIfAbsent(id, writes.add(entry, null, 0));
            }
            else if (releases.putIfAbsent(id, entry) != null)
            {
                spool.remove(entry);
            }
        }
    }

    /** Withdraws the deferred release of a seat that goes on. */
    void continueSeat(final Holding holding)
    {
        final SpoolEntry release =
            releases.remove(new WriteId(holding.owner, holding.fence, WriteMessages.LAST_NUMBER));
        if (release != null)
        {
            spool.remove(release);
        }
    }

    /** Lets a seat receive the outcome of a write. Returns false if the spool lacks that write. */
    boolean claim(final Holding holding, final long number, final long gameNumber)
    {
        final SpooledWrite write =
            unclaimed.isEmpty() ? null : unclaimed.remove(new WriteId(holding.owner, holding.fence, number));
        if (write != null)
        {
            write.holding = holding;
            write.gameNumber = gameNumber;
        }
        return write != null;
    }

    /** Queues the remaining releases behind the writes of their seats. */
    void releaseAll()
    {
        releases.values().forEach((entry) -> writes.add(entry, null, 0));
        releases.clear();
        unclaimed.clear();
    }
}
