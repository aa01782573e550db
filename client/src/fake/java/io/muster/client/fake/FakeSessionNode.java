package io.muster.client.fake;

import io.muster.client.SessionNode;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A listening socket and its connections. {@link FakeServers} handles their messages. */
public final class FakeSessionNode implements AutoCloseable
{
    /** Number of received frames by template id. */
    public final Map<Integer, Integer> received = new HashMap<>();

    /** All connections, including closed ones. */
    public final List<FakeConnection> connections = new ArrayList<>();

    /** While true, nothing is read or sent, as if the machine hangs. */
    public boolean isHanging;

    final int nodeId;
    private final FakeServers servers;
    private final ServerSocketChannel listener;
    private final Map<FrameFault, Integer> faults = new EnumMap<>(FrameFault.class);

    FakeSessionNode(final int nodeId, final FakeServers servers)
    {
        this.nodeId = nodeId;
        this.servers = servers;
        try
        {
            listener = ServerSocketChannel.open();
            listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            listener.configureBlocking(false);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Returns the address at which it listens. */
    public SessionNode address()
    {
        return new SessionNode(nodeId, "127.0.0.1", listener.socket().getLocalPort());
    }

    /** Applies a fault to the next frame with this template. */
    public void next(final int templateId, final FrameFault fault)
    {
        faults.put(fault, templateId);
    }

    /** Closes all connections. */
    public void cutAll()
    {
        connections.forEach(FakeConnection::close);
    }

    /** Returns the number of received frames with this template. */
    public int received(final int templateId)
    {
        return received.getOrDefault(templateId, 0);
    }

    void poll() throws IOException
    {
        if (isHanging || !listener.isOpen())
        {
            return;
        }
        for (SocketChannel channel = listener.accept(); channel != null; channel = listener.accept())
        {
            connections.add(new FakeConnection(this, channel));
        }
        for (int i = 0; i < connections.size(); i++)
        {
            connections.get(i).poll();
        }
    }

    void onFrame(final FakeConnection connection, final int templateId, final DirectBuffer frame)
    {
        received.merge(templateId, 1, Integer::sum);
        final boolean isCutAfter = faults.remove(FrameFault.CUT_AFTER, templateId);
        if (faults.remove(FrameFault.CUT_BEFORE, templateId))
        {
            connection.close();
        }
        else if (faults.remove(FrameFault.UNAVAILABLE, templateId))
        {
            servers.refuseUnavailable(connection, templateId, frame);
        }
        else if (!faults.remove(FrameFault.IGNORE, templateId))
        {
            servers.isSilent = isCutAfter;
            servers.onFrame(connection, templateId, frame);
            servers.isSilent = false;
        }
        if (isCutAfter)
        {
            connection.close();
        }
    }

    @Override
    public void close()
    {
        cutAll();
        CloseHelper.quietClose(listener);
    }
}
