package io.muster.master.cluster;

import io.aeron.Aeron;
import io.aeron.Subscription;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.ClusterException;
import io.aeron.cluster.client.EgressListener;
import io.aeron.exceptions.TimeoutException;
import io.aeron.logbuffer.Header;
import io.muster.codecs.EventBatchDecoder;
import io.muster.codecs.LinkRefusedDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.StreamIds;
import io.muster.node.Await;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * A session node according to the schema, implemented separately and directly on Aeron. It resends commands until they
 * are applied, accepts events in order, and stores everything that it receives.
 */
public final class ScriptedNode implements EgressListener, AutoCloseable
{
    private static final long RESEND_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long STUCK_NS = TimeUnit.MILLISECONDS.toNanos(2_500);
    private static final long HEARTBEAT_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final int CONNECT_MAX_S = 30;
    /** Short, because a leader that has just ended never replies, and Aeron's client sends its request only once. */
    private static final long FIRST_TRY_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long TRY_MAX_NS = TimeUnit.SECONDS.toNanos(8);

    private static final int BATCH_MAX = 50;

    /** A received event. */
    public record ReceivedEvent(long eventSeq, long position, int templateId, byte[] message)
    {
    }

    public final List<ReceivedEvent> received = new ArrayList<>();
    public final List<RefusalCode> refusals = new ArrayList<>();
    final int nodeId;
    final String eventEndpoint;

    private final Aeron aeron;
    private final AeronCluster.Context context;
    private final Subscription subscription;
    private final List<byte[]> commands = new ArrayList<>();
    private final ExpandableArrayBuffer out = new ExpandableArrayBuffer();
    private final EventBatchDecoder batch = new EventBatchDecoder();
    private final LinkRefusedDecoder linkRefused = new LinkRefusedDecoder();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private AeronCluster cluster;
    private long tryNs = FIRST_TRY_NS;
    private long incarnation;
    private long appliedCommandSeq;
    private long sentNs;
    private long resentNs;
    private boolean isAcknowledging = true;
    private long progressNs;
    private long batchesSeen;

    public ScriptedNode(final Aeron aeron, final String ingressEndpoints, final int nodeId)
    {
        this.aeron = aeron;
        this.nodeId = nodeId;
        eventEndpoint = "127.0.0.1:" + FreePorts.block(1);
        subscription = aeron.addSubscription("aeron:udp?endpoint=" + eventEndpoint, StreamIds.EVENTS);
        context = new AeronCluster.Context()
            .aeron(aeron)
            .ownsAeronClient(false)
            .ingressChannel("aeron:udp?term-length=64k")
            .ingressEndpoints(ingressEndpoints)
            .egressChannel("aeron:udp?term-length=64k|endpoint=127.0.0.1:0")
            .egressListener(this)
            .newLeaderTimeoutNs(TimeUnit.SECONDS.toNanos(20));
        Await.until(CONNECT_MAX_S, () -> "a connection to " + ingressEndpoints, this::connect);
    }

    /** Tries to connect. Each try takes longer than the one before, for a machine with too few free processors. */
    private boolean connect()
    {
        try
        {
            cluster = AeronCluster.connect(context.clone().messageTimeoutNs(tryNs));
            tryNs = FIRST_TRY_NS;
            return true;
        }
        catch (final TimeoutException | ClusterException ex)
        {
            tryNs = Math.min(TRY_MAX_NS, 2 * tryNs);
            return false;
        }
    }

    /** Sets the incarnation without registering the node. */
    public void setIncarnation(final long newIncarnation)
    {
        incarnation = newIncarnation;
    }

    /** Starts an incarnation: the first command registers the node. */
    public void register(final long newIncarnation)
    {
        setIncarnation(newIncarnation);
        commands.clear();
        received.clear();
        appliedCommandSeq = 0;
        send(EncodedCommands.registerSessionNode(eventEndpoint));
    }

    /** Adds a command and sends it. */
    public void send(final byte[] command)
    {
        progressNs = appliedCommandSeq == commands.size() ? System.nanoTime() : progressNs;
        commands.add(command);
        offer(commands.size(), List.of(command));
    }

    /** Sends a batch as it is, with any first number. */
    public void offer(final long firstCommandSeq, final List<byte[]> messages)
    {
        final long ackedEventSeq = isAcknowledging ? lastEventSeq() : 0;
        final int length = EncodedCommands.batch(out, nodeId, incarnation, firstCommandSeq, ackedEventSeq, messages);
        cluster.offer(out, 0, length);
        sentNs = System.nanoTime();
    }

    /** Sends a message of an operator, outside of this node's link. */
    public void operate(final byte[] message)
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(message);
        await("an operator's message to be accepted", () -> cluster.offer(buffer, 0, message.length) > 0);
    }

    /** Stops acknowledging events. */
    public void stopAcknowledging()
    {
        isAcknowledging = false;
    }

    public void startAcknowledging()
    {
        isAcknowledging = true;
    }

    public int poll()
    {
        final long nowNs = System.nanoTime();
        final boolean isStuck = appliedCommandSeq < commands.size() && nowNs - progressNs > STUCK_NS;
        if (cluster.isClosed() || isStuck)
        {
            // A cluster that was restarted has lost its sessions and may not have notified their clients.
            cluster.close();
            if (!connect())
            {
                return subscription.poll(this::onEvents, 10);
            }
            progressNs = System.nanoTime();
        }
        final int work = cluster.pollEgress() + subscription.poll(this::onEvents, 10);
        if (appliedCommandSeq < commands.size() && nowNs - resentNs > RESEND_NS)
        {
            resentNs = nowNs;
            final int first = (int)appliedCommandSeq;
            offer(first + 1, commands.subList(first, Math.min(commands.size(), first + BATCH_MAX)));
        }
        else if (nowNs - sentNs > HEARTBEAT_NS && incarnation != 0)
        {
            offer(commands.size() + 1, List.of());
        }
        return work;
    }

    /** Polls until a condition holds. */
    public void await(final String what, final BooleanSupplier condition)
    {
        Await.until(30, () -> what + "; node " + nodeId + " received " + received.size() + " events, " + refusals, () ->
        {
            poll();
            return condition.getAsBoolean();
        });
    }

    public void awaitApplied()
    {
        await("every command to be applied", () -> appliedCommandSeq == commands.size());
    }

    /** Waits until every command is applied and exactly a number of events of a kind were received. */
    public void awaitEvents(final int templateId, final int events)
    {
        awaitApplied();
        await(events + " events " + templateId + " and no more", () -> count(templateId) >= events);
        batchesWithin(300);
        assertEquals(events, count(templateId));
    }

    /** Polls for a time and returns the number of event batches received. */
    public long batchesWithin(final long ms)
    {
        final long before = batchesSeen;
        final long endNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(ms);
        await("the time to pass", () -> System.nanoTime() - endNs > 0);
        return batchesSeen - before;
    }

    public long lastEventSeq()
    {
        return received.isEmpty() ? 0 : received.get(received.size() - 1).eventSeq;
    }

    public long position()
    {
        return received.isEmpty() ? 0 : received.get(received.size() - 1).position;
    }

    public long count(final int templateId)
    {
        return received.stream().filter((it) -> it.templateId == templateId).count();
    }

    private void onEvents(final DirectBuffer buffer, final int offset, final int length, final Header ignored)
    {
        if (header.wrap(buffer, offset).templateId() != EventBatchDecoder.TEMPLATE_ID)
        {
            return;
        }
        batch.wrapAndApplyHeader(buffer, offset, header);
        if (batch.nodeId() != nodeId || batch.incarnation() != incarnation)
        {
            return;
        }
        batchesSeen++;

        long eventSeq = batch.firstEventSeq();
        boolean isTaken = false;
        for (final EventBatchDecoder.EventsDecoder event : batch.events())
        {
            final byte[] message = new byte[event.messageLength()];
            event.getMessage(message, 0, message.length);
            if (eventSeq == lastEventSeq() + 1)
            {
                final int templateId = header.wrap(new UnsafeBuffer(message), 0).templateId();
                received.add(new ReceivedEvent(eventSeq, batch.position(), templateId, message));
                isTaken = true;
            }
            eventSeq++;
        }
        if (isTaken)
        {
            appliedCommandSeq = Math.max(appliedCommandSeq, batch.appliedCommandSeq());
            progressNs = System.nanoTime();
        }
    }

    @Override
    public void onMessage(
        final long clusterSessionId,
        final long timestamp,
        final DirectBuffer buffer,
        final int offset,
        final int length,
        final Header ignored)
    {
        // Operators' commands of this node have other replies.
        if (header.wrap(buffer, offset).templateId() == LinkRefusedDecoder.TEMPLATE_ID)
        {
            refusals.add(linkRefused.wrapAndApplyHeader(buffer, offset, header).code());
        }
    }

    @Override
    public void close()
    {
        CloseHelper.quietCloseAll(cluster, subscription);
    }
}
