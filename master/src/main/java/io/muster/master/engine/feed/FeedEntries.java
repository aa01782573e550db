package io.muster.master.engine.feed;

import io.muster.codecs.FeedAppendedEncoder;
import io.muster.codecs.FeedRecordDecoder;
import io.muster.master.engine.event.OutboxWriter;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.TableDefinition;
import io.muster.master.engine.table.Tables;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** The entries of the feed, oldest first. An entry is one or more records with consecutive ids. */
final class FeedEntries
{
    private static final TableDefinition FEED =
        new TableDefinition("feed", FeedRecordDecoder.TEMPLATE_ID, FeedRecordDecoder.BLOCK_LENGTH)
            .limit(Feed.RECORDS_MAX)
            .refusesAtPercent(50)
            .recordBytes(128)
            .firstLevel(FeatureLevel.WORLD);
    private static final Field ID = FEED.id("id", FeedRecordDecoder.recordIdEncodingOffset(), Long.BYTES);
    private static final Field NUMBER = FEED.number("number", FeedRecordDecoder.numberEncodingOffset(), Long.BYTES);
    private static final Field TIME_MS = FEED.number("time-ms", FeedRecordDecoder.timeMsEncodingOffset(), Long.BYTES);
    private static final Field LENGTH =
        FEED.number("length", FeedRecordDecoder.messageBytesEncodingOffset(), Long.BYTES);
    private static final Field PART =
        FEED.internal("part", FeedRecordDecoder.partEncodingOffset(), FeedRecordDecoder.partLength());

    private final FeedAppendedEncoder appended = new FeedAppendedEncoder();
    private final UnsafeBuffer joined = new UnsafeBuffer(new byte[Feed.MESSAGE_BYTES_MAX]);
    private final Table table;
    private final Slab slab;

    FeedEntries(final Tables tables)
    {
        table = tables.add(FEED);
        slab = table.slab();
    }

    static int recordsOf(final int length)
    {
        return (length + PART.bytes() - 1) / PART.bytes();
    }

    int records()
    {
        return slab.count();
    }

    /** Returns the id of the oldest entry, or {@link #endId} if there is none. */
    long firstId()
    {
        return endId() - slab.count();
    }

    /** Returns the id that the next entry gets. */
    long endId()
    {
        return table.nextId();
    }

    long idAfter(final long id)
    {
        return id + recordsOf((int)slab.get(table.find(id), LENGTH));
    }

    void add(final long number, final long timeMs, final DirectBuffer message, final int length)
    {
        for (int at = 0; at < length; at += PART.bytes())
        {
            final int slot = table.allocate();
            slab.put(slot, ID, table.takeId());
            slab.put(slot, NUMBER, number);
            slab.put(slot, TIME_MS, timeMs);
            slab.put(slot, LENGTH, length);
            slab.putText(slot, PART, message, at, Math.min(PART.bytes(), length - at));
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

        return appended.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header())
            .number(slab.get(first, NUMBER)).timeMs(slab.get(first, TIME_MS)).putMessage(joined, 0, length).limit();
    }
}
