package io.muster.benchmarks.calls;

import org.agrona.CloseHelper;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** The players of {@link PlainShop}. Each has one connection, and costs the machine as little as possible. */
final class PlainPlayers implements AutoCloseable
{
    private final Selector selector = Selector.open();
    private final List<SocketChannel> channels = new ArrayList<>();
    private final Map<Object, CompletableFuture<Void>> replies = new HashMap<>();
    private final ByteBuffer received = ByteBuffer.allocateDirect(1024);
    private long purchases;

    PlainPlayers(final InetSocketAddress shop, final int count) throws IOException
    {
        for (int i = 0; i < count; i++)
        {
            channels.add(SocketChannel.open(shop).setOption(StandardSocketOptions.TCP_NODELAY, true));
            channels.get(i).configureBlocking(false).register(selector, SelectionKey.OP_READ);
        }
    }

    CompletableFuture<?> buy(final int index)
    {
        final String body = "{\"owner\":" + index + ",\"number\":" + ++purchases + "}";
        try
        {
            channels.get(index).write(StandardCharsets.UTF_8.encode(
                "POST /buy HTTP/1.1\r\nHost: shop\r\nContent-Length: " + body.length() + "\r\n\r\n" + body));
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        return replies.computeIfAbsent(channels.get(index), (same) -> new CompletableFuture<>());
    }

    /** Only the body of a reply ends with a brace. */
    void poll()
    {
        try
        {
            selector.select(1);
            for (final SelectionKey key : selector.selectedKeys())
            {
                final int length = ((SocketChannel)key.channel()).read(received.clear());
                if (length > 0 && received.get(length - 1) == '}')
                {
                    replies.remove(key.channel()).complete(null);
                }
            }
            selector.selectedKeys().clear();
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(channels);
        CloseHelper.close(selector);
    }
}
