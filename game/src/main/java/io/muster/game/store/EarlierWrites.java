package io.muster.game.store;

import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.OwnerWrittenDecoder;
import io.muster.codecs.WriteOwnerDecoder;
import io.muster.game.spool.Spool;
import io.muster.game.spool.SpoolEntry;
import io.muster.game.store.OwnerLane.SpooledWrite;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The entries that an earlier process has left in the spool, until the saved games have resumed. Such a game repeats
 * its writes without an outcome. It takes the entries over instead of adding copies, since the store remembers the
 * outcome of only the last write of a seat. An earlier write gets its outcome from the {@link KeptOutcomes}.
 */
final class EarlierWrites
{
    final int writeCount;
    private final Map<WriteId, SpoolEntry> outcomes = new HashMap<>();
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
        int count = 0;
        for (final SpoolEntry entry : recovered)
        {
            final byte[] message = spool.read(entry);
            final OwnerWrittenDecoder reply = replyOf(message);
            if (reply != null)
            {
                Optional.ofNullable(outcomes.put(new WriteId(reply.owner(), reply.writer(), reply.number()), entry))
                    .ifPresent(spool::remove);
                continue;
            }
            count++;
            final WriteOwnerDecoder write = WriteMessages.decode(message);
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
        writeCount = count;
    }

    /** Returns null for a write. */
    private static OwnerWrittenDecoder replyOf(final byte[] message)
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(message);
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(buffer, 0);
        return header.templateId() == OwnerWrittenDecoder.TEMPLATE_ID ?
            new OwnerWrittenDecoder().wrapAndApplyHeader(buffer, 0, header) : null;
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
        if (unclaimed.isEmpty() && outcomes.isEmpty())
        {
            return false;
        }
        final WriteId id = new WriteId(holding.owner, holding.fence, number);
        final SpoolEntry outcome = outcomes.remove(id);
        final SpooledWrite write = unclaimed.remove(id);
        if (outcome != null)
        {
            writes.outcomes.add(outcome);
            writes.deliver(holding, gameNumber, replyOf(spool.read(outcome)));
        }
        else if (write != null)
        {
            write.holding = holding;
            write.gameNumber = gameNumber;
        }
        return outcome != null || write != null;
    }

    /** Queues the remaining releases behind the writes of their seats. */
    void releaseAll()
    {
        releases.values().forEach((entry) -> writes.add(entry, null, 0));
        releases.clear();
        unclaimed.clear();
        outcomes.values().forEach(spool::remove);
        outcomes.clear();
    }
}
