package io.muster.replay.state;

import io.muster.master.engine.Engine;
import io.muster.master.engine.NodeView;
import io.muster.master.engine.outbox.OutboxReader;
import org.agrona.DirectBuffer;

import java.util.Arrays;

/** Finds the events that the engine has appended to the outboxes of nodes since the last call. */
public final class OutboxPoller
{
    /** Receives the events of one node after another, each node's in order. */
    @FunctionalInterface
    public interface NodeEventListener
    {
        /** Handles an event, which begins with its header and is valid during this call only. */
        void onEvent(int nodeId, long eventSeq, DirectBuffer buffer, int offset, int length);
    }

    private long[] incarnations = new long[0];
    private long[] lastSeqs = new long[0];

    /** Skips all events so far, also after the engine was replaced. */
    public void reset(final Engine engine)
    {
        Arrays.fill(incarnations, 0);
        Arrays.fill(lastSeqs, 0);
        poll(engine, null);
    }

    /** Skips the events since the last call. */
    public void skip(final Engine engine)
    {
        poll(engine, null);
    }

    /** Number of the last event that was polled or skipped, for an incarnation of the node at a slot; or 0. */
    public long lastSeq(final int slot, final long incarnation)
    {
        return slot < lastSeqs.length && incarnations[slot] == incarnation ? lastSeqs[slot] : 0;
    }

    /** Passes the new events to a listener; null skips them. */
    public void poll(final Engine engine, final NodeEventListener listener)
    {
        final NodeView nodes = engine.nodes();
        if (lastSeqs.length < nodes.slotsUsed())
        {
            lastSeqs = Arrays.copyOf(lastSeqs, nodes.slotsUsed());
            incarnations = Arrays.copyOf(incarnations, nodes.slotsUsed());
        }
        for (int slot = 0; slot < nodes.slotsUsed(); slot++)
        {
            if (nodes.isTaken(slot))
            {
                poll(nodes, slot, listener);
            }
        }
    }

    private void poll(final NodeView nodes, final int slot, final NodeEventListener listener)
    {
        if (incarnations[slot] != nodes.incarnation(slot))
        {
            incarnations[slot] = nodes.incarnation(slot);
            lastSeqs[slot] = 0;
        }
        final long lastSeq = nodes.outbox(slot).lastSeq();
        if (listener != null && lastSeq > lastSeqs[slot])
        {
            final OutboxReader reader = new OutboxReader(nodes.outbox(slot));
            reader.seek(lastSeqs[slot] + 1);
            while (reader.hasEvent())
            {
                listener.onEvent(
                    nodes.nodeId(slot), reader.eventSeq(), reader.buffer(), reader.offset(), reader.length());
                reader.advance();
            }
        }
        lastSeqs[slot] = lastSeq;
    }
}
