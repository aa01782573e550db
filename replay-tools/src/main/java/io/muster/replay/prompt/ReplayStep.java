package io.muster.replay.prompt;

import io.muster.replay.log.LogEntry;
import io.muster.replay.log.LogEntryKind;
import io.muster.replay.state.OutboxPoller;
import io.muster.replay.state.ReplayedMaster;
import io.muster.replay.text.BatchedMessages;
import io.muster.replay.text.MessagePrinter;
import org.agrona.DirectBuffer;

import java.util.ArrayList;
import java.util.List;

/** Applies log entries one at a time, and collects the commands and events of the last one. */
final class ReplayStep
{
    private record MessageOrigin(boolean isEvent, int nodeId, long number)
    {
    }

    private final StringBuilder text = new StringBuilder();
    private final MessagePrinter written;
    private final BatchedMessages batch = new BatchedMessages();
    private final OutboxPoller outboxes = new OutboxPoller();
    private final List<StepMessage> messages = new ArrayList<>();
    private final ReplayedMaster master;

    /** @param isJson true to print messages as JSON. */
    ReplayStep(final ReplayedMaster master, final boolean isJson)
    {
        this.master = master;
        written = new MessagePrinter(text, isJson);
        reset();
    }

    /** Skips the events sent before the replay's present position, after it was moved. */
    void reset()
    {
        outboxes.reset(master.engine());
        messages.clear();
    }

    /** Applies the next entry and collects its messages. @return false at the end of the log. */
    boolean step()
    {
        messages.clear();
        if (!master.step())
        {
            return false;
        }
        final LogEntry entry = master.entry();
        if (entry.kind() == LogEntryKind.BATCH && batch.wrapEntry(entry.buffer(), entry.offset(), entry.length()))
        {
            while (batch.next())
            {
                add(new MessageOrigin(false, batch.nodeId(), batch.seq()),
                    batch.buffer(), batch.offset(), batch.length());
            }
        }
        outboxes.poll(master.engine(), (nodeId, eventSeq, buffer, offset, length) ->
            add(new MessageOrigin(true, nodeId, eventSeq), buffer, offset, length));
        return true;
    }

    private void add(final MessageOrigin from, final DirectBuffer buffer, final int offset, final int length)
    {
        text.setLength(0);
        written.print(buffer, offset, length);
        messages.add(new StepMessage(from.isEvent, from.nodeId, from.number, written.type(), written.userId(),
            written.instanceId(),
            written.name(), text.toString()));
    }

    /** The commands of the last entry, then the events sent because of it. */
    List<StepMessage> messages()
    {
        return messages;
    }

    /** True if the entry is neither a tick nor a heartbeat, or an event was sent. */
    boolean isSignificant()
    {
        final LogEntryKind kind = master.entry().kind();
        return !messages.isEmpty() || kind != LogEntryKind.TICK && kind != LogEntryKind.BATCH;
    }

    ReplayedMaster master()
    {
        return master;
    }
}
