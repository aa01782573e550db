package io.muster.master.engine.feed;

import io.muster.codecs.AcknowledgeFeedDecoder;
import io.muster.codecs.AcknowledgeFeedEntryDecoder;
import io.muster.codecs.Capability;
import io.muster.codecs.FeedReaderRecordDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.NodeDirectory;
import io.muster.master.engine.event.Events;
import io.muster.master.engine.event.OutboxWriter;
import io.muster.master.engine.feature.Feature;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.log.RefusalCounts;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.TableDefinition;
import io.muster.master.engine.world.StoreDirectory;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The queue in which a feature leaves a {@code master>world} message that must have its effect, whichever world node
 * crashes. One world node, the reader, receives the entries in their order. An entry stays until it is acknowledged,
 * and a new reader starts with the oldest entry. Allocates nothing.
 * <p>
 * From feature level 6 on the reader gets all entries and acknowledges them in any order, so an owner whose shard is
 * away holds up no other owner.
 * <p>
 * A cluster that has never had a store has nobody to read the feed. There the feed always has room, and keeps nothing.
 */
public final class Feed implements Feature
{
    /** Length of a message, header included. */
    public static final int MESSAGE_BYTES_MAX = 960;

    /** Records of one owner from which its requests are refused, once an eighth of the feed is in use. */
    private static final int OWNER_RECORDS_MAX = 8;

    /** The share of the feed from which each running instance needs room for a result. */
    private static final int BACKLOG_PERCENT = 60;

    /** The least reserve for the master's own entries, and for one command of a game: a result of 512 players. */
    private static final int RESERVE_RECORDS_MIN = 256;

    /** Records that the reader has got and not acknowledged, at feature level 5. Further entries wait. */
    private static final int WINDOW_MAX = 1_024;

    private static final long READER_ID = 1;
    private static final TableDefinition READER =
        new TableDefinition("feed-reader", FeedReaderRecordDecoder.TEMPLATE_ID, FeedReaderRecordDecoder.BLOCK_LENGTH)
            .limit(1)
            .recordBytes(64)
            .firstLevel(FeatureLevel.WORLD);
    private static final Field ID = READER.id("id", FeedReaderRecordDecoder.recordIdEncodingOffset(), Long.BYTES);
    private static final Field NEXT_ID =
        READER.number("next", FeedReaderRecordDecoder.nextIdEncodingOffset(), Long.BYTES);
    private static final Field NODE = READER.number("node", FeedReaderRecordDecoder.nodeIdEncodingOffset(), Long.BYTES);

    private final UnsafeBuffer scratch = new UnsafeBuffer(new byte[MESSAGE_BYTES_MAX]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final FeedEntries entries;
    private final Table readers;
    private final NodeDirectory nodes;
    private final OutboxWriter outboxes;
    private final RefusalCounts refusals;
    private final StoreDirectory store;
    private final FeatureLevel level;
    private final LogClock clock;

    /** @param directories receives the tables of the feed. */
    public Feed(final Directories directories, final StoreDirectory store, final Events events, final LogClock clock)
    {
        entries = new FeedEntries(directories.tables(), directories.settings().level());
        readers = directories.tables().add(READER);
        nodes = directories.nodes();
        outboxes = events.outboxes();
        refusals = events.refusals();
        level = directories.settings().level();
        this.store = store;
        this.clock = clock;
    }

    /**
     * True if the feed takes some messages of up to a length. If not, refuse with FEED_FULL, or wait for a tick. Half
     * of the feed is a reserve for what nobody can refuse, such as a result.
     */
    public boolean hasRoom(final int messages, final int length)
    {
        return entries.records() + (long)messages * FeedEntries.recordsOf(length) <= entries.recordsMax() / 2;
    }

    /** True if an owner has used its share of the feed, so that further entries would take the room of other owners. */
    public boolean isBehind(final long owner)
    {
        return entries.records() >= entries.recordsMax() / 8 && entries.records(owner) >= OWNER_RECORDS_MAX;
    }

    /** True if an entry of an owner has not had its effect yet. */
    public boolean hasEntriesOf(final long owner)
    {
        return entries.records(owner) > 0;
    }

    /** True if the feed takes a message that may be left out, such as a login. These get a quarter of the feed. */
    public boolean hasSpareRoom()
    {
        return entries.records() < entries.recordsMax() / 4;
    }

    /** False if the feed is backed up, and might not hold the results of so many instances. */
    public boolean hasRoomForResults(final int instances)
    {
        return !level.has(Capability.LOSSLESS_TABLES) ||
            entries.records() <= entries.recordsMax() * BACKLOG_PERCENT / 100 ||
            (long)instances * FeedEntries.recordsOf(MESSAGE_BYTES_MAX) <= roomForGames();
    }

    /** Returns the records that results and scores may still take. Below feature level 6 nothing holds them back. */
    public long roomForGames()
    {
        return !level.has(Capability.LOSSLESS_TABLES) ? Long.MAX_VALUE :
            entries.recordsMax() - Math.max(entries.recordsMax() / 10, RESERVE_RECORDS_MIN) - entries.records();
    }

    /** Returns the buffer for the next message. */
    public UnsafeBuffer scratch()
    {
        return scratch;
    }

    /** Returns the header encoder for the next message. */
    public MessageHeaderEncoder header()
    {
        return header;
    }

    /**
     * Appends the message in the scratch buffer, at the feature level. This overwrites the scratch buffer of the
     * outboxes.
     *
     * @return false if the reserve is full too, which cannot happen after {@link #hasRoom}. The message is then dropped
     *     and counted as a refusal.
     */
    public boolean append(final int length)
    {
        return append(0, length);
    }

    /** Appends a message that changes an owner of the store, as {@link #append(int)} does. */
    public boolean append(final long owner, final int length)
    {
        final int stored = level.isOlder() ? level.convert(scratch, length, scratch) : length;
        if (entries.records() + FeedEntries.recordsOf(stored) > entries.recordsMax())
        {
            refusals.count(RefusalCode.FEED_FULL);
            return false;
        }

        if (store.storeId() != 0)
        {
            entries.add(owner, store.nextFence(), clock.timestampMs(), scratch, stored);
            deliver();
        }

        return true;
    }

    /** An earlier reader may acknowledge too, because every reader has started with the oldest entry. */
    public void on(final AcknowledgeFeedDecoder command)
    {
        entries.removeUpTo(command.number());
        deliver();
    }

    /** An entry that the present reader has yet to get stays, so that the reader's next entry always exists. */
    public void on(final AcknowledgeFeedEntryDecoder command)
    {
        final int reader = readers.find(READER_ID);
        if (reader != Slab.NONE && command.recordId() < readers.slab().get(reader, NEXT_ID))
        {
            entries.remove(command.recordId(), command.number());
        }
    }

    @Override
    public void onLevelRaised(final int levelBefore)
    {
        if (levelBefore < Capability.LOSSLESS_TABLES.level() && level.has(Capability.LOSSLESS_TABLES))
        {
            entries.listAll();
        }
    }

    @Override
    public void tick()
    {
        deliver();
    }

    @Override
    public void onNodeLost(final Node node)
    {
        final int reader = readers.find(READER_ID);
        if (reader != Slab.NONE && readers.slab().get(reader, NODE) == node.nodeId())
        {
            readers.remove(reader);
        }
    }

    private void deliver()
    {
        final Node node = entries.records() == 0 ? null : reader();
        if (node == null)
        {
            return;
        }

        final int reader = readers.find(READER_ID);
        long id = Math.max(readers.slab().get(reader, NEXT_ID), entries.firstId());
        final long windowEnd = level.has(Capability.LOSSLESS_TABLES) ? Long.MAX_VALUE : entries.firstId() + WINDOW_MAX;
        for (; id < Math.min(entries.endId(), windowEnd) && node.isResponsive(); id = entries.idAfter(id))
        {
            outboxes.send(node, entries.encode(id, outboxes));
        }

        readers.slab().put(reader, NEXT_ID, id);
    }

    /** Returns the reader, after replacing a reader that has lost its slots. @return null if no node has slots. */
    private Node reader()
    {
        final int reader = readers.find(READER_ID);
        if (reader != Slab.NONE)
        {
            final Node node = nodes.byId((int)readers.slab().get(reader, NODE));
            if (mayRead(node))
            {
                return node;
            }

            readers.remove(reader);
        }

        return appointReader();
    }

    private Node appointReader()
    {
        Node node = nodes.first();
        while (node != null && !mayRead(node))
        {
            node = nodes.next(node);
        }

        if (node != null)
        {
            final int reader = readers.allocate();
            readers.slab().put(reader, ID, READER_ID);
            readers.slab().put(reader, NODE, node.nodeId());
            readers.link(reader);
        }

        return node;
    }

    private static boolean mayRead(final Node node)
    {
        return node.isUp() && node.hasSlots();
    }
}
