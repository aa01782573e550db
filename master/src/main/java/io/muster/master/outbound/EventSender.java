package io.muster.master.outbound;

import io.muster.codecs.EventBatchEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.master.engine.NodeView;
import io.muster.master.engine.outbox.Outbox;
import io.muster.master.engine.outbox.OutboxReader;
import io.muster.master.engine.settings.EngineSettings;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.concurrent.TimeUnit;

/**
 * Sends the events in the outboxes to the nodes, as far as their positions are witnessed. Only the leader sends.
 * <p>
 * Nothing here changes the engine. The sender only remembers what it sent, and the nodes' acknowledgements arrive
 * through the log. A new leader therefore resends from the acknowledged event, and the nodes drop duplicates. The
 * service's thread owns this class. {@link EventPublications} is its only I/O, so a simulation can run it.
 */
public final class EventSender
{
    /** A node that resends applied commands lacks events. This is the time for those in flight to arrive. */
    private static final long MISSING_EVENTS_NS = TimeUnit.MILLISECONDS.toNanos(100);
    /** Batches to one node in one cycle, so that no node delays the others. */
    private static final int BATCHES_MAX = 16;
    /** Number of events that roughly fill a datagram and are therefore sent without delay. */
    private static final int GATHERED_EVENTS = 128;
    private static final int EVENTS_MAX = 65_534;
    private static final int BATCH_BYTES_MAX = 65_536;
    private static final int BATCH_HEADER_BYTES = MessageHeaderEncoder.ENCODED_LENGTH +
        EventBatchEncoder.BLOCK_LENGTH + EventBatchEncoder.EventsEncoder.HEADER_SIZE;
    private static final int EVENT_HEADER_BYTES =
        EventBatchEncoder.EventsEncoder.sbeBlockLength() + EventBatchEncoder.EventsEncoder.messageHeaderLength();

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[BATCH_BYTES_MAX]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final EventBatchEncoder batch = new EventBatchEncoder();
    private final NodeView nodes;
    private final EventPublications publications;
    private final SendCursor[] cursors;
    private final OutboundSettings settings;
    private final OutboundCounters counters;
    private boolean wasLeader;
    private boolean isDelaying;

    public EventSender(
        final NodeView nodes,
        final EventPublications publications,
        final OutboundSettings settings,
        final OutboundCounters counters)
    {
        this.nodes = nodes;
        this.publications = publications;
        this.settings = settings;
        this.counters = counters;
        cursors = new SendCursor[EngineSettings.NODES_MAX];
    }

    /** Sends all events that are due. */
    public int send(final boolean isLeader, final long witnessed, final long nowNs)
    {
        final boolean isNew = isLeader && !wasLeader;
        wasLeader = isLeader;
        isDelaying = false;
        if (!isLeader)
        {
            return 0;
        }

        int sent = 0;
        for (int i = 0; i < publications.count(); i++)
        {
            final int slot = publications.slot(i);
            final SendCursor cursor = cursorOf(slot);
            final EventPublication publication = publications.publication(slot);
            if (isNew)
            {
                cursor.rewind(nowNs);
            }
            if (publication != null && cursor.outbox.lastSeq() > 0)
            {
                sent += send(slot, cursor, publication, witnessed, nowNs);
            }
        }
        return sent;
    }

    /** Returns the time until delayed events are sent, or {@link Long#MAX_VALUE}. */
    public long timerNs()
    {
        return isDelaying ? settings.gatherNs() : Long.MAX_VALUE;
    }

    /** Handles a batch that was applied before: the node has not received the events that acknowledge it. */
    public void onDuplicate(final int nodeId)
    {
        final int slot = publications.slotOf(nodeId);
        if (slot != EventPublications.NO_SLOT && cursors[slot] != null)
        {
            cursors[slot].isMissingEvents = true;
        }
    }

    private SendCursor cursorOf(final int slot)
    {
        final Outbox outbox = nodes.outbox(slot);
        if (cursors[slot] == null || cursors[slot].outbox != outbox)
        {
            cursors[slot] = new SendCursor(outbox);
        }
        return cursors[slot];
    }

    private int send(
        final int slot,
        final SendCursor cursor,
        final EventPublication publication,
        final long witnessed,
        final long nowNs)
    {
        if (cursor.isUnacknowledged(nodes.incarnation(slot), settings.resendNs(), nowNs))
        {
            cursor.rewind(nowNs);
            counters.eventResends.increment();
        }

        if (cursor.isBatching(settings.gatherNs(), nowNs))
        {
            isDelaying |= isReady(cursor.reader, witnessed);
            return 0;
        }

        int sent = 0;
        while (sent < BATCHES_MAX && isReady(cursor.reader, witnessed) && publication.hasRoom())
        {
            final int length = encode(slot, cursor.reader, witnessed, publication.messageBytesMax());
            if (!publication.offer(buffer, length))
            {
                cursor.rewind(nowNs);
                break;
            }
            cursor.sentNs = nowNs;
            sent++;
        }
        counters.eventBatchesSent.getAndAdd(sent);
        return sent;
    }

    private static boolean isReady(final OutboxReader reader, final long witnessed)
    {
        return reader.hasEvent() && reader.position() <= witnessed;
    }

    /** Encodes as many events as fit into a datagram, but at least one. */
    private int encode(final int slot, final OutboxReader reader, final long witnessed, final int bytesMax)
    {
        final EventBatchEncoder.EventsEncoder events = batch.wrapAndApplyHeader(buffer, 0, header)
            .incarnation(nodes.incarnation(slot))
            .firstEventSeq(reader.eventSeq())
            .nodeId(nodes.nodeId(slot))
            .eventsCount(EVENTS_MAX);

        long appliedCommandSeq = 0;
        long position = 0;
        int length = BATCH_HEADER_BYTES;
        do
        {
            events.next().putMessage(reader.buffer(), reader.offset(), reader.length());
            appliedCommandSeq = reader.appliedCommandSeq();
            position = reader.position();
            length += EVENT_HEADER_BYTES + reader.length();
            reader.advance();
        }
        while (isReady(reader, witnessed) && length + EVENT_HEADER_BYTES + reader.length() <= bytesMax);

        events.resetCountToIndex();
        batch.appliedCommandSeq(appliedCommandSeq).position(position);
        return length;
    }

    /** The progress of sending to one node. */
    private static final class SendCursor
    {
        private final Outbox outbox;
        private final OutboxReader reader;
        private long incarnation;
        private long firstSeq;
        private long progressNs;
        private long sentNs;
        private boolean isMissingEvents;

        private SendCursor(final Outbox outbox)
        {
            this.outbox = outbox;
            reader = new OutboxReader(outbox);
        }

        private void rewind(final long nowNs)
        {
            reader.seek(0);
            progressNs = nowNs;
            isMissingEvents = false;
        }

        /** True if a batch was sent a moment ago and the next one would not fill a datagram. */
        private boolean isBatching(final long gatherNs, final long nowNs)
        {
            return nowNs - sentNs < gatherNs && outbox.lastSeq() - reader.eventSeq() < GATHERED_EVENTS;
        }

        /** True if sent events were not acknowledged in time. */
        private boolean isUnacknowledged(final long currentIncarnation, final long resendNs, final long nowNs)
        {
            final boolean hasMoved = incarnation != currentIncarnation || firstSeq != outbox.firstSeq();
            final boolean hasSent = reader.eventSeq() > outbox.firstSeq();
            if (hasMoved || !hasSent)
            {
                incarnation = currentIncarnation;
                firstSeq = outbox.firstSeq();
                progressNs = nowNs;
                isMissingEvents &= hasSent;
                return false;
            }
            return nowNs - progressNs > (isMissingEvents ? MISSING_EVENTS_NS : resendNs);
        }
    }
}
