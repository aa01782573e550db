package io.muster.node.link;

import io.muster.codecs.CommandBatchEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.concurrent.TimeUnit;
import java.util.function.ObjLongConsumer;

/**
 * Sends the commands of one incarnation in batches, and sends them again when necessary.
 * <p>
 * If no command is in flight, new commands are sent at once. Otherwise a batch that is not full waits a little for
 * more. If the leader is new, or no command was applied for a while, all commands from the first unapplied one are sent
 * again (go-back-N). If the master reports a gap, they are sent again from the command that it requests. If it
 * holds a command back, they wait, and single batches ask again.
 */
final class CommandSender
{
    private static final int BATCHES_PER_POLL_MAX = 32;
    private static final int COMMANDS_PER_BATCH_MAX = 8_192;
    private static final int BATCH_BYTES_MAX = 64 * 1024;
    private static final int RESENDS_MAX = 5;
    private static final int HEARTBEATS_PER_LEASE = 4;
    private static final int MANY_EVENTS_BYTES = 8 * 1024;
    private static final long SHORT_DELAY_NS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final int BATCH_HEAD_BYTES = MessageHeaderEncoder.ENCODED_LENGTH +
        CommandBatchEncoder.BLOCK_LENGTH + CommandBatchEncoder.CommandsEncoder.HEADER_SIZE;

    private final LinkSettings settings;
    private final LinkCounters counters;
    private final CommandWindow window;
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[BATCH_BYTES_MAX]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final CommandBatchEncoder batch = new CommandBatchEncoder();

    private long incarnation;
    /** The next command to be sent. Those from the first of the window up to here are in flight. */
    private long nextSeq;
    /** The highest command that was ever sent, to count repetitions. */
    private long sentSeq;
    private boolean isUnsent;
    private long unsentNs;
    private boolean isAckRequested;
    private long ackRequestNs;
    private long unackedBytes;
    private long sentNs;
    private long progressNs;
    private int resends;
    private long heartbeatNs;
    private boolean wasEmpty;
    /** True if the master has held the first command of the window back. */
    private boolean isHeld;
    private long retryNs;

    CommandSender(final LinkSettings settings, final LinkCounters counters)
    {
        this.settings = settings;
        this.counters = counters;
        window = new CommandWindow(settings.windowBytes, settings.commandsMax);
    }

    /** Discards all commands, and starts again at number 1. */
    void reset(final long newIncarnation)
    {
        incarnation = newIncarnation;
        window.clear();
        nextSeq = 1;
        sentSeq = 0;
        isUnsent = false;
        isAckRequested = false;
        isHeld = false;
        resends = 0;
        heartbeatNs = settings.heartbeatNs;
        counters.windowBytes.setRelease(0);
    }

    /** Sets the lease. Heartbeats are frequent enough for the node to survive the loss of several in a row. */
    void onLease(final long leaseNs)
    {
        heartbeatNs = Math.min(settings.heartbeatNs, leaseNs / HEARTBEATS_PER_LEASE);
    }

    /** @return false if the window is full. */
    boolean append(final DirectBuffer command, final int offset, final int length)
    {
        return window.append(command, offset, length);
    }

    /** Returns the number of the last command. */
    long lastSeq()
    {
        return window.lastSeq();
    }

    long appliedSeq()
    {
        return window.firstSeq() - 1;
    }

    boolean isEmpty()
    {
        return window.count() == 0;
    }

    void visitUnapplied(final ObjLongConsumer<DirectBuffer> visitor)
    {
        for (long seq = window.firstSeq(); seq <= window.lastSeq(); seq++)
        {
            final int length = window.copy(seq, 1, buffer, 0) - CommandWindow.LENGTH_BYTES;
            visitor.accept(new UnsafeBuffer(buffer, CommandWindow.LENGTH_BYTES, length), seq);
        }
    }

    void onApplied(final long nowNs, final long appliedSeq)
    {
        if (appliedSeq >= window.firstSeq())
        {
            window.trim(appliedSeq);
            nextSeq = Math.max(nextSeq, window.firstSeq());
            progressNs = nowNs;
            resends = 0;
            isHeld = false;
            counters.windowBytes.setRelease(window.bytes());
        }
    }

    /** Continues with the command that the master requests because of a gap. */
    void resendFrom(final long nowNs, final long requestedSeq)
    {
        if (requestedSeq >= window.firstSeq() && requestedSeq < nextSeq)
        {
            nextSeq = requestedSeq;
            progressNs = nowNs;
        }
    }

    /** Sends no command before a time, unless the held command has been applied since. The session is alive. */
    void hold(final long untilNs, final long heldSeq)
    {
        if (heldSeq == window.firstSeq())
        {
            nextSeq = heldSeq;
            isHeld = true;
            retryNs = untilNs;
            resends = 0;
        }
    }

    /** Sends all unapplied commands again, since those in flight may be lost. */
    void onNewLeader(final long nowNs)
    {
        nextSeq = window.firstSeq();
        progressNs = nowNs;
        resends = 0;
    }

    /** True if commands were sent again several times and none was applied, so the session must be replaced. */
    boolean isStalled()
    {
        return resends >= RESENDS_MAX;
    }

    /** The master waits for an acknowledgement. It is sent with the next batch, or soon with an empty one. */
    void requestAck(final long nowNs, final int eventBytes)
    {
        if (!isAckRequested)
        {
            isAckRequested = true;
            ackRequestNs = nowNs;
            unackedBytes = 0;
        }
        unackedBytes += eventBytes;
    }

    /** Sends the commands that are due, and acknowledges all events up to {@code takenSeq}. @return batches sent. */
    int poll(final long nowNs, final Ingress ingress, final long takenSeq)
    {
        if (isInFlight() && nowNs - progressNs >= settings.resendNs)
        {
            nextSeq = window.firstSeq();
            progressNs = nowNs;
            resends++;
        }
        if (!isUnsent && nextSeq <= window.lastSeq())
        {
            isUnsent = true;
            unsentNs = nowNs;
        }

        final int bytesMax = Math.min(BATCH_BYTES_MAX, ingress.messageBytesMax()) - BATCH_HEAD_BYTES;
        int batches = 0;
        while (batches < BATCHES_PER_POLL_MAX && isBatchDue(nowNs, bytesMax))
        {
            final int count = window.countThatFit(nextSeq, bytesMax, COMMANDS_PER_BATCH_MAX);
            if (!send(nowNs, ingress, takenSeq, count))
            {
                break;
            }
            batches++;
        }
        return batches;
    }

    /** Sends an empty batch if an acknowledgement or a heartbeat is due. @return batches sent. */
    int heartbeat(final long nowNs, final Ingress ingress, final long takenSeq)
    {
        final boolean isDue = nowNs - sentNs >= heartbeatNs ||
            isAckRequested && nowNs - ackRequestNs >= ackDelayNs();
        if (isDue && send(nowNs, ingress, takenSeq, 0))
        {
            counters.heartbeatsSent.incrementRelease();
            return 1;
        }
        return 0;
    }

    /** Sends the next heartbeat now if the last batch was empty too, and if it would be due within a time. */
    void heartbeatEarly(final long nowNs, final Ingress ingress, final long takenSeq, final long withinNs)
    {
        if (wasEmpty && nowNs + withinNs - sentNs >= heartbeatNs && send(nowNs, ingress, takenSeq, 0))
        {
            counters.heartbeatsSent.incrementRelease();
        }
    }

    /**
     * An acknowledgement alone is an entry of the log, which three disks sync, so it waits for a command. Many events
     * are acknowledged sooner, since they fill the outbox.
     */
    private long ackDelayNs()
    {
        return unackedBytes < MANY_EVENTS_BYTES ? settings.ackDelayNs : Math.min(settings.ackDelayNs, SHORT_DELAY_NS);
    }

    private boolean isInFlight()
    {
        return nextSeq > window.firstSeq();
    }

    private boolean isBatchDue(final long nowNs, final int bytesMax)
    {
        if (isHeld && (isInFlight() || nowNs - retryNs < 0))
        {
            return false;
        }
        return nextSeq <= window.lastSeq() && (!isInFlight() || nowNs - unsentNs >= settings.batchDelayNs ||
            window.bytesFrom(nextSeq) >= bytesMax);
    }

    private boolean send(final long nowNs, final Ingress ingress, final long takenSeq, final int count)
    {
        batch.wrapAndApplyHeader(buffer, 0, header)
            .incarnation(incarnation)
            .firstCommandSeq(nextSeq)
            .ackedEventSeq(takenSeq)
            .nodeId(settings.nodeId)
            .commandsCount(count);
        // The window stores commands in the format of the group, so they need not be encoded one by one.
        final int commandBytes = count == 0 ? 0 : window.copy(nextSeq, count, buffer, BATCH_HEAD_BYTES);
        if (!ingress.offer(buffer, 0, BATCH_HEAD_BYTES + commandBytes))
        {
            return false;
        }

        if (!isInFlight())
        {
            progressNs = nowNs;
        }
        sentNs = nowNs;
        wasEmpty = count == 0;
        isAckRequested = false;
        counters.batchesSent.incrementRelease();
        onSent(count);
        return true;
    }

    private void onSent(final int count)
    {
        nextSeq += count;
        final long fresh = Math.max(0, nextSeq - 1 - sentSeq);
        sentSeq += fresh;
        counters.commandsSent.getAndAddRelease(fresh);
        counters.commandsResent.getAndAddRelease(count - Math.min(fresh, count));
        isUnsent = isUnsent && nextSeq <= window.lastSeq();
    }
}
