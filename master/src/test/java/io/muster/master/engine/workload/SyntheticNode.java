package io.muster.master.engine.workload;

import io.muster.master.engine.BatchBuilder;
import io.muster.master.engine.Engine;
import io.muster.master.engine.NodeView;
import io.muster.master.engine.command.ApplyResult;
import io.muster.master.engine.outbox.Outbox;
import io.muster.master.engine.outbox.OutboxReader;
import org.agrona.DirectBuffer;

/** A node that collects commands, and sends each batch to the engine and into the generated log. */
final class SyntheticNode
{
    private final int nodeId;
    private final Engine engine;
    private final SyntheticLog script;
    private final BatchBuilder batch = new BatchBuilder();
    private OutboxReader reader;
    private long commandSeq;
    private long heardSeq;

    /** Receives each event. */
    interface EventHandler
    {
        /** @param buffer with the event at offset, message header first. */
        void onEvent(DirectBuffer buffer, int offset);
    }

    SyntheticNode(final int nodeId, final Engine engine, final SyntheticLog script)
    {
        this.nodeId = nodeId;
        this.engine = engine;
        this.script = script;
        batch.start(nodeId, 1, 1, 0);
    }

    BatchBuilder commands()
    {
        return batch;
    }

    void send(final long timestampMs)
    {
        final ApplyResult outcome = engine.apply(
            timestampMs, script.positionAfter(batch.length()), batch.buffer(), 0, batch.length());
        if (outcome != ApplyResult.APPLIED)
        {
            throw new AssertionError("a batch of node " + nodeId + " came to " + outcome);
        }
        script.batch(timestampMs, batch.buffer(), batch.length(), batch.count());
        commandSeq += batch.count();
        batch.start(nodeId, 1, commandSeq + 1, heardSeq);
    }

    /** Reads all events. The handler may add commands. The next batch acknowledges the events. */
    void receive(final EventHandler handler)
    {
        if (reader == null)
        {
            reader = new OutboxReader(outbox());
        }
        heardSeq = outbox().lastSeq();
        batch.start(nodeId, 1, commandSeq + 1, heardSeq);
        for (; reader.hasEvent(); reader.advance())
        {
            handler.onEvent(reader.buffer(), reader.offset());
        }
    }

    private Outbox outbox()
    {
        final NodeView nodes = engine.nodes();
        int slot = 0;
        while (nodes.nodeId(slot) != nodeId)
        {
            slot++;
        }
        return nodes.outbox(slot);
    }
}
