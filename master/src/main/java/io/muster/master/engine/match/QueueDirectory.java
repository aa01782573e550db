package io.muster.master.engine.match;

import io.muster.codecs.BooleanType;
import io.muster.codecs.Capability;
import io.muster.codecs.GameTypes;
import io.muster.codecs.LogTimeEncoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.NodeKind;
import io.muster.codecs.QueueChangedDecoder;
import io.muster.codecs.QueueChangedEncoder;
import io.muster.codecs.QueuePartEncoder;
import io.muster.codecs.QueueRecordDecoder;
import io.muster.codecs.QueueState;
import io.muster.codecs.match.QueueRoute;
import io.muster.codecs.match.RangeTable;
import io.muster.codecs.match.TicketClock;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.NodeDirectory;
import io.muster.master.engine.directory.StoredBytes;
import io.muster.master.engine.directory.StoredBytes.BytesPurpose;
import io.muster.master.engine.event.OutboxWriter;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.outbox.Outbox;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Hash64;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.TableDefinition;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The queues, each with its definition and its range table. Every change is published to all session nodes and match
 * nodes. A deleted queue stays until its slot is needed, so that a restarted match node does not create it again.
 */
final class QueueDirectory
{
    private static final TableDefinition QUEUES =
        new TableDefinition("queues", QueueRecordDecoder.TEMPLATE_ID, QueueRecordDecoder.BLOCK_LENGTH)
            .limit(QueueRoute.QUEUES_MAX)
            .recordBytes(56)
            .firstLevel(4);
    private static final Field ID = QUEUES.id("id", QueueRecordDecoder.recordIdEncodingOffset(), Long.BYTES);
    private static final Field NAME = QUEUES.keyword("name", QueueRecordDecoder.queueEncodingOffset());
    private static final Field STEP_MS = QUEUES.internal("step-ms", QueueRecordDecoder.stepMsEncodingOffset(),
        Long.BYTES);
    private static final Field TIME_SENT_MS =
        QUEUES.internal("time-sent-ms", QueueRecordDecoder.timeSentMsEncodingOffset(), Long.BYTES);
    private static final Field GAME_KEY =
        QUEUES.internal("game-key", QueueRecordDecoder.gameKeyEncodingOffset(), Long.BYTES);
    private static final int PART_BYTES = 960;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final QueueChangedDecoder stored = new QueueChangedDecoder();
    private final QueueChangedEncoder changed = new QueueChangedEncoder();
    private final QueuePartEncoder part = new QueuePartEncoder();
    private final LogTimeEncoder logTime = new LogTimeEncoder();
    private final UnsafeBuffer converted = new UnsafeBuffer(new byte[Outbox.MESSAGE_BYTES_MAX]);
    private final QueueRoute route = new QueueRoute();
    private final Table table;
    private final Slab slab;
    private final NodeDirectory nodes;
    private final FeatureLevel level;
    private final StoredBytes bytes;
    private final OutboxWriter outboxes;
    private final LogClock clock;

    QueueDirectory(final Directories directories, final StoredBytes bytes, final OutboxWriter outboxes,
        final LogClock clock)
    {
        this.bytes = bytes;
        this.outboxes = outboxes;
        this.clock = clock;
        table = directories.tables().add(QUEUES);
        slab = table.slab();
        nodes = directories.nodes();
        level = directories.settings().level();
    }

    boolean isEmpty()
    {
        return slab.count() == 0;
    }

    /** Returns the first queue from a slot on, or {@link Slab#NONE}. */
    int next(final int fromSlot)
    {
        return slab.next(fromSlot);
    }

    int byName(final long name)
    {
        int queue = next(0);
        while (queue != Slab.NONE && slab.get(queue, NAME) != name)
        {
            queue = next(queue + 1);
        }
        return queue;
    }

    /** Returns the state of a queue; DELETED if there is none. */
    QueueState stateOf(final long name)
    {
        final int queue = byName(name);
        return queue == Slab.NONE ? QueueState.DELETED : load(queue).state;
    }

    /**
     * Adds a queue, which the caller must save.
     *
     * @return its slot, or {@link Slab#NONE} if there is no room.
     */
    int open(final long name)
    {
        for (int old = next(0); old != Slab.NONE && slab.isFull(); old = next(old + 1))
        {
            if (load(old).state == QueueState.DELETED)
            {
                bytes.remove(BytesPurpose.ROUTE, slab.get(old, ID));
                bytes.remove(BytesPurpose.DEFINITION, slab.get(old, ID));
                table.remove(old);
            }
        }
        final int queue = table.allocate();
        if (queue != Slab.NONE)
        {
            slab.put(queue, ID, table.takeId());
            slab.put(queue, NAME, name);
            table.link(queue);
            publishTime();
        }
        return queue;
    }

    /** Returns a copy of a queue's state, which is valid until the next call. */
    QueueRoute load(final int queue)
    {
        final DirectBuffer message = bytes.read(BytesPurpose.ROUTE, slab.get(queue, ID));
        if (message.capacity() > 0)
        {
            route.decode(stored.wrapAndApplyHeader(message, 0, header));
        }
        else
        {
            route.queue = slab.get(queue, NAME);
            route.version = 0;
            route.state = QueueState.DELETED;
            route.ranges.reset();
        }
        return route;
    }

    /** Stores and publishes the state that was loaded last. */
    void save(final int queue)
    {
        route.encode(changed.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header()));
        bytes.remove(BytesPurpose.ROUTE, slab.get(queue, ID));
        final int length = level.isOlder() ? level.convert(outboxes.scratch(), changed.limit(), converted) :
            changed.limit();
        bytes.append(BytesPurpose.ROUTE, slab.get(queue, ID), level.isOlder() ? converted : outboxes.scratch(), length);
        slab.put(queue, STEP_MS, clock.nowMs() + RangeTable.STEP_MS);
        publish(changed.limit());
    }

    /** Returns the number of queues that can be added. */
    int room()
    {
        int room = slab.recordsMax();
        for (int queue = next(0); queue != Slab.NONE; queue = next(queue + 1))
        {
            room -= load(queue).state == QueueState.DELETED ? 0 : 1;
        }
        return room;
    }

    /** Notes the game of a queue that exists. @param index of a game type in a message. */
    void setGame(final long name, final DirectBuffer message, final int index)
    {
        if (level.has(Capability.GUARDED_ROOMS))
        {
            slab.put(byName(name), GAME_KEY, Hash64.of(GameTypes.head(message, index), GameTypes.tail(message, index)));
        }
    }

    /** True if a queue is known to have a game. */
    boolean hasGame(final long typeHead, final long typeTail)
    {
        int queue = next(0);
        while (queue != Slab.NONE &&
            (slab.get(queue, GAME_KEY) != Hash64.of(typeHead, typeTail) || load(queue).state == QueueState.DELETED))
        {
            queue = next(queue + 1);
        }
        return queue != Slab.NONE;
    }

    boolean hasDefinition(final int queue, final DirectBuffer definition)
    {
        return bytes.read(BytesPurpose.DEFINITION, slab.get(queue, ID)).compareTo(definition) == 0;
    }

    boolean isStepDue(final int queue)
    {
        return clock.nowMs() >= slab.get(queue, STEP_MS);
    }

    void define(final int queue, final DirectBuffer definition)
    {
        bytes.remove(BytesPurpose.DEFINITION, slab.get(queue, ID));
        bytes.append(BytesPurpose.DEFINITION, slab.get(queue, ID), definition, definition.capacity());
    }

    void sendDefinition(final Node node, final long name)
    {
        final int queue = byName(name);
        final int version = queue == Slab.NONE ? 0 : load(queue).version;
        final DirectBuffer definition =
            bytes.read(BytesPurpose.DEFINITION, queue == Slab.NONE ? -1 : slab.get(queue, ID));
        for (int at = 0; at <= definition.capacity(); at += PART_BYTES)
        {
            final int length = Math.min(PART_BYTES, definition.capacity() - at);
            part.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header()).queue(name).version(version)
                .isLast(length < PART_BYTES ? BooleanType.TRUE : BooleanType.FALSE).putPart(definition, at, length);
            outboxes.send(node, part.limit());
        }
    }

    /** Sends the time and all queues to a node that has registered. */
    void announceTo(final Node node)
    {
        if (!isEmpty())
        {
            outboxes.send(node, encodeTime());
        }
        for (int queue = next(0); queue != Slab.NONE; queue = next(queue + 1))
        {
            load(queue).encode(changed.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header()));
            outboxes.send(node, changed.limit());
        }
    }

    void publishTimeIfDue()
    {
        if (!isEmpty() && clock.nowMs() - slab.get(next(0), TIME_SENT_MS) >= TicketClock.INTERVAL_MS)
        {
            publishTime();
        }
    }

    private void publishTime()
    {
        slab.put(next(0), TIME_SENT_MS, clock.nowMs());
        publish(encodeTime());
    }

    private int encodeTime()
    {
        return logTime.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header()).nowMs(clock.nowMs()).limit();
    }

    private void publish(final int length)
    {
        outboxes.sendToAll(nodes, NodeKind.MATCH, length);
        outboxes.sendToAll(nodes, NodeKind.SESSION, length);
    }
}
