package io.muster.master.engine.event;

import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.NodeKind;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.NodeDirectory;
import io.muster.master.engine.outbox.Outbox;
import io.muster.master.engine.settings.EngineSettings;
import io.muster.master.engine.settings.FeatureLevel;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.List;

/**
 * Writes all events into the outboxes of nodes.
 * <p>
 * If an event does not fit, it is dropped and the node is marked. The node is declared down after the current command,
 * because a command must not fail halfway.
 */
public final class OutboxWriter
{
    /** An event that just fits at an earlier feature level is longer before it is converted. */
    private final UnsafeBuffer scratch = new UnsafeBuffer(new byte[2 * Outbox.MESSAGE_BYTES_MAX]);
    private final UnsafeBuffer converted = new UnsafeBuffer(new byte[Outbox.MESSAGE_BYTES_MAX]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final FeatureLevel level;
    private final List<Node> receivers = new ArrayList<>(EngineSettings.NODES_MAX);
    private EventObserver observer = EventObserver.NONE;
    private long position;
    private boolean isInBatch;
    private boolean isAnyOverrun;

    /** @param level to which events are converted. */
    public OutboxWriter(final FeatureLevel level)
    {
        this.level = level;
    }

    /** Sets the observer of all output. */
    public void observe(final EventObserver newObserver)
    {
        observer = newObserver;
    }

    public EventObserver observer()
    {
        return observer;
    }

    /** Sets the log position of the events that follow. */
    public void at(final long logPosition)
    {
        position = logPosition;
    }

    /** Returns the log position of the entry that is being applied. */
    public long position()
    {
        return position;
    }

    /** Returns the buffer for the next event. */
    public UnsafeBuffer scratch()
    {
        return scratch;
    }

    /** Returns the header encoder for the next event. */
    public MessageHeaderEncoder header()
    {
        return header;
    }

    /** Sends the event in the scratch buffer. Nothing is sent to null or to a node that is down. */
    public void send(final Node node, final int length)
    {
        if (node != null && node.isUp() && !node.isOverflowed())
        {
            isAnyOverrun |= !node.send(position, message(), 0, convert(length));
            record(node, length);
        }
    }

    /** Sends the event in the scratch buffer to all nodes of a kind. */
    public void sendToAll(final NodeDirectory nodes, final NodeKind kind, final int length)
    {
        for (Node node = nodes.first(); node != null; node = nodes.next(node))
        {
            if (node.kind() == kind)
            {
                send(node, length);
            }
        }
    }

    /** Sends the event in the scratch buffer, which frees a seat or an instance, even if the outbox is full. */
    public void sendRequired(final Node node, final int length)
    {
        if (node != null && node.isUp() && !node.isOverflowed())
        {
            isAnyOverrun |= !node.sendRequired(position, message(), 0, convert(length));
            record(node, length);
        }
    }

    /** Sends the last event to a node that went down. It replaces all events that the node has not received. */
    public void sendLast(final Node node, final int length)
    {
        node.discardEvents();
        node.send(position, message(), 0, convert(length));
        record(node, length);
    }

    /** Begins a batch of commands. The record of a node then changes once at its end, instead of with each event. */
    public void beginBatch()
    {
        isInBatch = true;
    }

    /** Ends the batch, and updates the records of the nodes that have received events. */
    public void endBatch()
    {
        for (int i = 0; i < receivers.size(); i++)
        {
            receivers.get(i).recordEvents();
        }
        receivers.clear();
        isInBatch = false;
    }

    private void record(final Node node, final int length)
    {
        observer.onEvent(node.nodeId(), scratch, length);
        if (!isInBatch)
        {
            node.recordEvents();
        }
        else if (node.unrecordedEvents() == 1)
        {
            receivers.add(node);
        }
    }

    private UnsafeBuffer message()
    {
        return level.isOlder() ? converted : scratch;
    }

    private int convert(final int length)
    {
        return level.isOlder() ? level.convert(scratch, length, converted) : length;
    }

    /** True if an outbox was full since the last call. */
    public boolean takeOverflow()
    {
        final boolean was = isAnyOverrun;
        isAnyOverrun = false;
        return was;
    }
}
