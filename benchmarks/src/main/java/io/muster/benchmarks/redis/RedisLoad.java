package io.muster.benchmarks.redis;

import io.muster.benchmarks.Load;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/**
 * Pipelines {@code SET} commands with values of 64 bytes on one connection. They are encoded in advance, so the client
 * costs hardly more than its system calls.
 */
public final class RedisLoad implements Load
{
    private static final int KEYS = 20_000;
    private static final int VALUE_BYTES = 64;
    private static final int RECEIVE_BYTES = 64 * 1024;
    private static final String COMMAND = "*3\r\n$3\r\nSET\r\n$10\r\nuser:%05d\r\n$" + VALUE_BYTES + "\r\n%s\r\n";
    private static final byte[] REPLY = "+OK\r\n".getBytes(StandardCharsets.US_ASCII);

    private final ByteBuffer commands;
    private final int commandBytes;
    private final ByteBuffer replies = ByteBuffer.allocateDirect(RECEIVE_BYTES);
    private final SocketChannel channel;
    private final int window;
    private long sentBytes;
    private long receivedBytes;

    /** @param window maximum number of commands without a reply. */
    public RedisLoad(final RedisServer server, final int window)
    {
        this.window = window;
        final String value = "v".repeat(VALUE_BYTES);
        commandBytes = String.format(Locale.ROOT, COMMAND, 0, value).length();
        commands = ByteBuffer.allocateDirect(KEYS * commandBytes);
        for (int key = 0; key < KEYS; key++)
        {
            commands.put(String.format(Locale.ROOT, COMMAND, key, value).getBytes(StandardCharsets.US_ASCII));
        }
        commands.flip();
        server.connect().close(); // Waits until the server accepts connections.
        try
        {
            channel = SocketChannel.open(server.address());
            channel.configureBlocking(false);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    @Override
    public int poll(final long nowNs)
    {
        try
        {
            return receive() + send();
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    private int send() throws IOException
    {
        final long allowed = (commands() + window) * commandBytes - sentBytes;
        if (!commands.hasRemaining())
        {
            commands.position(0);
        }
        final int position = commands.position();
        commands.limit((int)Math.min(commands.capacity(), position + allowed));
        final int written = channel.write(commands);
        commands.limit(commands.capacity());
        sentBytes += written;
        return written;
    }

    /** @throws IllegalStateException if the server has rejected a command. */
    private int receive() throws IOException
    {
        replies.clear();
        final int read = channel.read(replies);
        for (int i = 0; i < read; i++)
        {
            if (replies.get(i) != REPLY[(int)((receivedBytes + i) % REPLY.length)])
            {
                throw new IllegalStateException("Redis has rejected a command");
            }
        }
        if (read < 0)
        {
            throw new IllegalStateException("Redis has closed the connection");
        }
        receivedBytes += read;
        return read;
    }

    @Override
    public long commands()
    {
        return receivedBytes / REPLY.length;
    }

    @Override
    public void close()
    {
        CloseHelper.close(channel);
    }
}
