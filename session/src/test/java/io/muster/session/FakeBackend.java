package io.muster.session;

import io.muster.codecs.MessageHeaderDecoder;
import io.muster.session.backend.Backend;
import io.muster.session.backend.BackendListener;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Consumer;

/** A fake master, with replicas and game nodes: it records what it receives, and sends what the test enqueues. */
public final class FakeBackend implements Backend
{
    /** Messages to the master, to replicas and to game nodes, in order. The test removes them. */
    public final Queue<SentMessage> commands = new ArrayDeque<>();
    public final Queue<SentMessage> queries = new ArrayDeque<>();
    public final Queue<SentMessage> packets = new ArrayDeque<>();
    public final Map<Integer, String> gameNodes = new HashMap<>();
    public boolean isRegistered = true;
    public boolean isMasterLate;
    public boolean isWindowFull;
    public boolean isQueriesFull;
    /** The game node to which nothing can be sent now, or 0. */
    public int pressedNodeId;
    public boolean isClosed;
    public long position;

    private final List<Consumer<BackendListener>> pending = new ArrayList<>();

    /** A message that was sent, and the node id for packets. */
    public record SentMessage(int nodeId, byte[] bytes)
    {
        public int templateId()
        {
            return new MessageHeaderDecoder().wrap(buffer(), 0).templateId();
        }

        public UnsafeBuffer buffer()
        {
            return new UnsafeBuffer(bytes);
        }
    }

    /** Enqueues a call of the agent's listener for the next poll. */
    public void enqueue(final Consumer<BackendListener> something)
    {
        pending.add(something);
    }

    public void enqueueEvent(final ExpandableArrayBuffer message, final int bodyLength)
    {
        position += 64;
        enqueue((listener) -> listener.onEvent(templateOf(message), message, 0, length(bodyLength)));
    }

    public void enqueueResult(final ExpandableArrayBuffer message, final int bodyLength)
    {
        enqueue((listener) -> listener.onQueryResult(templateOf(message), message, 0, length(bodyLength)));
    }

    public void enqueuePacket(final ExpandableArrayBuffer message, final int bodyLength)
    {
        enqueue((listener) -> listener.onPacket(message, 0, length(bodyLength)));
    }

    @Override
    public int poll(final long nowNs, final BackendListener listener)
    {
        final List<Consumer<BackendListener>> now = List.copyOf(pending);
        pending.clear();
        now.forEach((something) -> something.accept(listener));
        return now.size();
    }

    @Override
    public int queriesMax()
    {
        return 64;
    }

    @Override
    public boolean isRegistered()
    {
        return isRegistered;
    }

    @Override
    public boolean isMasterLate(final long nowNs)
    {
        return isMasterLate;
    }

    @Override
    public long position()
    {
        return position;
    }

    @Override
    public boolean sendCommand(final DirectBuffer buffer, final int offset, final int length)
    {
        return isRegistered && !isWindowFull && commands.add(new SentMessage(0, bytes(buffer, offset, length)));
    }

    @Override
    public boolean sendQuery(
        final DirectBuffer buffer, final int offset, final int length, final long queryId, final long nowNs)
    {
        return !isQueriesFull && queries.add(new SentMessage(0, bytes(buffer, offset, length)));
    }

    @Override
    public boolean sendPacket(final int nodeId, final DirectBuffer buffer, final int offset, final int length)
    {
        return nodeId != pressedNodeId && packets.add(new SentMessage(nodeId, bytes(buffer, offset, length)));
    }

    @Override
    public void onPeerUp(final int nodeId, final String playEndpoint)
    {
        gameNodes.put(nodeId, playEndpoint);
    }

    @Override
    public void onPeerDown(final int nodeId)
    {
        gameNodes.remove(nodeId);
    }

    @Override
    public void close()
    {
        isClosed = true;
    }

    private static byte[] bytes(final DirectBuffer buffer, final int offset, final int length)
    {
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        return bytes;
    }

    private static int templateOf(final DirectBuffer message)
    {
        return new MessageHeaderDecoder().wrap(message, 0).templateId();
    }

    private static int length(final int bodyLength)
    {
        return MessageHeaderDecoder.ENCODED_LENGTH + bodyLength;
    }
}
