package io.muster.master.engine.feed;

import io.muster.codecs.Capability;
import io.muster.codecs.ClusterSetting;
import io.muster.codecs.FeedAppendedEncoder;
import io.muster.codecs.FeedRecordDecoder;
import io.muster.master.engine.event.OutboxWriter;
import io.muster.master.engine.index.GroupIndex;
import io.muster.master.engine.index.IndexDefinition;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.TableDefinition;
import io.muster.master.engine.table.Tables;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The entries of the feed, oldest first. An entry is one or more records with consecutive ids. From feature level 6 on
 * any entry can be removed, so a group keeps the order of the records.
 */
final class FeedEntries
{
    private static final TableDefinition FEED =
        new TableDefinition("feed", FeedRecordDecoder.TEMPLATE_ID, FeedRecordDecoder.BLOCK_LENGTH)
            .limit(ClusterSetting.FEED_MAX)
            .refusesAtPercent(50)
            .recordBytes(128)
            .recordBytes(168, Capability.LOSSLESS_TABLES.level())
            .firstLevel(FeatureLevel.WORLD);
    private static final Field ID = FEED.id("id", FeedRecordDecoder.recordIdEncodingOffset(), Long.BYTES);
    private static final Field NUMBER = FEED.number("number", FeedRecordDecoder.numberEncodingOffset(), Long.BYTES);
    private static final Field TIME_MS = FEED.number("time-ms", FeedRecordDecoder.timeMsEncodingOffset(), Long.BYTES);
    private static final Field LENGTH =
        FEED.number("length", FeedRecordDecoder.messageBytesEncodingOffset(), Long.BYTES);
    private static final Field PART =
        FEED.internal("part", FeedRecordDecoder.partEncodingOffset(), FeedRecordDecoder.partLength());
    private static final Field OWNER = FEED.number("owner", FeedRecordDecoder.ownerEncodingOffset(), Long.BYTES);
    private static final Field LISTED = FEED.internal("listed", FeedRecordDecoder.isListedEncodingOffset(), Byte.BYTES);
    private static final IndexDefinition BY_OWNER = FEED.group(OWNER, Capability.LOSSLESS_TABLES.level());
    private static final IndexDefinition IN_ORDER = FEED.group(LISTED, Capability.LOSSLESS_TABLES.level());

    private final FeedAppendedEncoder appended = new FeedAppendedEncoder();
    private final UnsafeBuffer joined = new UnsafeBuffer(new byte[Feed.MESSAGE_BYTES_MAX]);
    private final Table table;
    private final Slab slab;
    private final GroupIndex byOwner;
    private final GroupIndex inOrder;
    private final FeatureLevel level;

    FeedEntries(final Tables tables, final FeatureLevel level)
    {
        table = tables.add(FEED);
        slab = table.slab();
        byOwner = (GroupIndex)table.index(BY_OWNER.kind(), OWNER);
        inOrder = (GroupIndex)table.index(IN_ORDER.kind(), LISTED);
        this.level = level;
    }

    /** Lists the records of feature level 5, whose ids have no gaps. */
    void listAll()
    {
        for (long id = endId() - slab.count(); id < endId(); id++)
        {
            table.put(table.find(id), LISTED, 1);
        }
    }

    static int recordsOf(final int length)
    {
        return (length + PART.bytes() - 1) / PART.bytes();
    }

    int records()
    {
        return slab.count();
    }

    int records(final long owner)
    {
        return byOwner.count(owner);
    }

    int recordsMax()
    {
        return slab.recordsMax();
    }

    /** Returns the id of the oldest entry, or {@link #endId} if there is none. */
    long firstId()
    {
        final int first = inOrder.first(1);
        return first == Slab.NONE ? endId() - slab.count() : slab.get(first, ID);
    }

    /** Returns the id that the next entry gets. */
    long endId()
    {
        return table.nextId();
    }

    long idAfter(final long id)
    {
        final long after = id + recordsOf((int)slab.get(table.find(id), LENGTH));
        if (!level.has(Capability.LOSSLESS_TABLES))
        {
            return after;
        }

        final int next = inOrder.next(table.find(after - 1));
        return next == Slab.NONE ? endId() : slab.get(next, ID);
    }

    void add(final long owner, final long number, final long timeMs, final DirectBuffer message, final int length)
    {
        for (int at = 0; at < length; at += PART.bytes())
        {
            final int slot = table.allocate();
            slab.put(slot, ID, table.takeId());
            slab.put(slot, NUMBER, number);
            slab.put(slot, TIME_MS, timeMs);
            slab.put(slot, LENGTH, length);
            slab.putText(slot, PART, message, at, Math.min(PART.bytes(), length - at));
            if (level.has(Capability.LOSSLESS_TABLES))
            {
                slab.put(slot, OWNER, owner);
                slab.put(slot, LISTED, 1);
            }
            table.link(slot);
        }
    }

    void removeUpTo(final long number)
    {
        while (slab.count() > 0 && slab.get(table.find(firstId()), NUMBER) <= number)
        {
            table.remove(table.find(firstId()));
        }
    }

    /** Removes an entry, if the id is that of its first record. */
    void remove(final long id, final long number)
    {
        if (!hasNumber(id - 1, number))
        {
            for (long part = id; hasNumber(part, number); part++)
            {
                table.remove(table.find(part));
            }
        }
    }

    private boolean hasNumber(final long id, final long number)
    {
        final int slot = id > 0 ? table.find(id) : Slab.NONE;
        return slot != Slab.NONE && slab.get(slot, NUMBER) == number;
    }

    /** Encodes an entry as the next event. @return the length of the event. */
    int encode(final long id, final OutboxWriter outboxes)
    {
        final int first = table.find(id);
        final int length = (int)slab.get(first, LENGTH);
        for (int part = 0; part < recordsOf(length); part++)
        {
            final int slot = table.find(id + part);
            joined.putBytes(part * PART.bytes(), slab.buffer(slot), slab.offset(slot) + PART.offset(), PART.bytes());
        }

        return appended.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header()).recordId(id)
            .number(slab.get(first, NUMBER)).timeMs(slab.get(first, TIME_MS)).putMessage(joined, 0, length).limit();
    }
}
