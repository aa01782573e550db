package io.muster.node.probe;

import io.aeron.cluster.client.AeronCluster;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.ProbeDecoder;
import io.muster.codecs.ProbeEncoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

/**
 * The commands of a {@link ControlProbe} and the time until their replies. Each is a Probe, which passes through the
 * log and changes nothing.
 */
public final class ProbeCommands
{
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long RESEND_NS = TimeUnit.SECONDS.toNanos(1);

    /** A command without a reply. */
    private static final class Command
    {
        private final long probeId;
        private final long dueNs;
        private long sentNs;
        private boolean isSent;
        private boolean isToSend = true;

        private Command(final long probeId, final long dueNs)
        {
            this.probeId = probeId;
            this.dueNs = dueNs;
        }
    }

    private final Deque<Command> pending = new ArrayDeque<>();
    private final MessageHeaderEncoder headerEncoder = new MessageHeaderEncoder();
    private final MessageHeaderDecoder headerDecoder = new MessageHeaderDecoder();
    private final ProbeEncoder command = new ProbeEncoder();
    private final ProbeDecoder reply = new ProbeDecoder();
    private final UnsafeBuffer buffer =
        new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + ProbeEncoder.BLOCK_LENGTH]);
    private long nextProbeId = 1;
    private long nextNs = System.nanoTime();
    private long longestNs;
    private int resent;

    /** Adds a command if it is due, and sends all that must be sent. */
    void send(final AeronCluster cluster, final long nowNs)
    {
        while (nowNs - nextNs >= 0)
        {
            pending.add(new Command(nextProbeId++, nextNs));
            nextNs += INTERVAL_NS;
        }
        resend(cluster, nowNs);
    }

    /** Sends the commands again that have been lost, and those that could not be sent before. */
    void resend(final AeronCluster cluster, final long nowNs)
    {
        for (final Command next : pending)
        {
            if ((next.isToSend || nowNs - next.sentNs >= RESEND_NS) && !offer(cluster, next, nowNs))
            {
                return;
            }
        }
    }

    private boolean offer(final AeronCluster cluster, final Command next, final long nowNs)
    {
        this.command.wrapAndApplyHeader(buffer, 0, headerEncoder).probeId(next.probeId);
        if (cluster.offer(buffer, 0, buffer.capacity()) < 0)
        {
            return false;
        }
        resent += next.isSent ? 1 : 0;
        next.isSent = true;
        next.isToSend = false;
        next.sentNs = nowNs;
        return true;
    }

    /** A message to the previous leader may be lost. */
    void onNewLeader()
    {
        pending.forEach((next) -> next.isToSend = true);
    }

    void onReply(final DirectBuffer message, final int offset, final int length, final long nowNs)
    {
        if (length < MessageHeaderDecoder.ENCODED_LENGTH + ProbeDecoder.BLOCK_LENGTH ||
            headerDecoder.wrap(message, offset).templateId() != ProbeDecoder.TEMPLATE_ID)
        {
            return;
        }
        final long probeId = reply.wrapAndApplyHeader(message, offset, headerDecoder).probeId();
        pending.removeIf((next) ->
        {
            if (next.probeId != probeId)
            {
                return false;
            }
            longestNs = Math.max(longestNs, nowNs - next.dueNs);
            return true;
        });
    }

    /** Returns the number of commands that have no reply. */
    public int unanswered()
    {
        return pending.size();
    }

    /** Returns the number of commands that were sent again. */
    public int resent()
    {
        return resent;
    }

    /** Returns the longest time from the moment at which a command was due until its reply. */
    public long longestMs()
    {
        return TimeUnit.NANOSECONDS.toMillis(longestNs);
    }
}
