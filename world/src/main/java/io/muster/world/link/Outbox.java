package io.muster.world.link;

import io.muster.codecs.CallRefusedEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.PlayerReplyEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.node.link.ClusterRules;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.MessageHandler;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Carries packets and commands from any thread to the agent, which encodes and sends them. Its length is bounded by the
 * number of requests that the features accept.
 */
public final class Outbox
{
    private static final int PACKETS_PER_CYCLE = 256;

    private final Queue<Packet> packets = new ConcurrentLinkedQueue<>();
    private final Queue<Encoding> commands = new ConcurrentLinkedQueue<>();
    private final MutableDirectBuffer buffer = new ExpandableArrayBuffer();
    private final MutableDirectBuffer inner = new ExpandableArrayBuffer();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final Runnable wake;
    private final ReplicaQueries queries;
    private volatile ClusterRules rules = ClusterRules.NONE;

    /** A message that is written on the agent's thread. */
    @FunctionalInterface
    public interface Encoding
    {
        /** Writes the message at offset 0, header first. @return its length, which is the encoder's limit. */
        int encode(MutableDirectBuffer buffer, MessageHeaderEncoder header);
    }

    private record Packet(int nodeId, Encoding message)
    {
    }

    /** @param wake wakes the agent's thread. */
    public Outbox(final Runnable wake)
    {
        this.wake = wake;
        queries = new ReplicaQueries(wake);
    }

    /** Returns the rules that the master has sent last. A node serves no request before it has them. */
    public ClusterRules rules()
    {
        return rules;
    }

    public void rules(final ClusterRules newRules)
    {
        rules = newRules;
    }

    /** Returns the way to the replicas for queries. */
    public ReplicaQueries queries()
    {
        return queries;
    }

    /** Sends a packet to a node. The packet may be lost; then the node repeats its request. */
    public void send(final int nodeId, final Encoding message)
    {
        packets.add(new Packet(nodeId, message));
        wake.run();
    }

    /** Sends a {@code world>player} message to the sender of a call. */
    public void reply(final Caller caller, final Encoding message)
    {
        send(caller.nodeId(), (outer, ignored) ->
        {
            final int length = message.encode(inner, header);
            return new PlayerReplyEncoder().wrapAndApplyHeader(outer, 0, header).connectionId(caller.connectionId())
                .putMessage(inner, 0, length).limit();
        });
    }

    /** Refuses a call. */
    public void refuse(final Caller caller, final RefusalCode code)
    {
        refuse(caller, code, 0);
    }

    /** Refuses a call. @param untilMs the epoch time at which the refusal ends, or 0. */
    public void refuse(final Caller caller, final RefusalCode code, final long untilMs)
    {
        reply(caller, (into, ignored) -> new CallRefusedEncoder().wrapAndApplyHeader(into, 0, header)
            .callId(caller.callId()).untilMs(untilMs).code(code).detail("").limit());
    }

    /** Refuses a call for a service. @param detail at most 160 bytes. */
    public void refuse(final Caller caller, final RefusalCode code, final String detail)
    {
        reply(caller, (into, ignored) -> new CallRefusedEncoder().wrapAndApplyHeader(into, 0, header)
            .callId(caller.callId()).untilMs(0).code(code).detail(detail).limit());
    }

    /** Refuses a call with MUTED if there is a mute. @param mutedUntilMs of the caller. @return true if refused. */
    public boolean refuseMuted(final Caller caller, final long mutedUntilMs)
    {
        if (mutedUntilMs != 0)
        {
            refuse(caller, RefusalCode.MUTED, mutedUntilMs == Long.MAX_VALUE ? 0 : mutedUntilMs);
        }

        return mutedUntilMs != 0;
    }

    /** Sends a command to the master. The command is lost if the incarnation ends before the master applies it. */
    public void command(final Encoding message)
    {
        commands.add(message);
        wake.run();
    }

    /** Wakes the agent's thread, so that it polls the features. */
    public void wake()
    {
        wake.run();
    }

    /** Sends what waits. Only the agent calls this method. @return work done. */
    public int flush(final WorldBackend backend)
    {
        return flush(backend, (nodeId, packet, offset, length) -> backend.sendPacket(nodeId, packet, length));
    }

    /** @param toNodes sends the packets in place of the backend, with the id of the node as their type. */
    public int flush(final WorldBackend backend, final MessageHandler toNodes)
    {
        int sent = 0;
        while (!commands.isEmpty() && backend.sendCommand(buffer, 0, commands.peek().encode(buffer, header)))
        {
            commands.remove();
            sent++;
        }
        for (; sent < PACKETS_PER_CYCLE && !packets.isEmpty(); sent++)
        {
            final Packet packet = packets.remove();
            toNodes.onMessage(packet.nodeId, buffer, 0, packet.message.encode(buffer, header));
        }
        return sent;
    }
}
