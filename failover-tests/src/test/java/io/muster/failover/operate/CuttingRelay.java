package io.muster.failover.operate;

import org.agrona.CloseHelper;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;

/** A relay to a port on loopback that breaks all connections once the clients have sent some bytes. */
final class CuttingRelay implements AutoCloseable
{
    /** The parts of requests that R2, B2 or older releases of MinIO reject. */
    private static final Pattern NEW_HEADER =
        Pattern.compile("(?i)x-amz-(sdk-)?checksum[\\w-]*|x-amz-trailer|aws-chunked|STREAMING-[\\w-]+");

    final Set<String> newHeaders = ConcurrentHashMap.newKeySet();

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final AtomicLong bytesLeft = new AtomicLong(Long.MAX_VALUE);

    CuttingRelay(final int targetPort) throws IOException
    {
        inBackground(() ->
        {
            while (!listener.isClosed())
            {
                final Socket client = listener.accept();
                final Socket target = new Socket(InetAddress.getLoopbackAddress(), targetPort);
                inBackground(() -> copy(client, target, true));
                inBackground(() -> copy(target, client, false));
            }
        });
    }

    String url()
    {
        return "http://127.0.0.1:" + listener.getLocalPort();
    }

    void cutAfter(final long bytes)
    {
        bytesLeft.set(bytes);
    }

    private void copy(final Socket from, final Socket to, final boolean isRequest) throws IOException
    {
        try (from; to)
        {
            final byte[] bytes = new byte[64 * 1024];
            for (int n = from.getInputStream().read(bytes); n > 0; n = from.getInputStream().read(bytes))
            {
                if (isRequest)
                {
                    if (bytesLeft.addAndGet(-n) < 0)
                    {
                        return;
                    }
                    NEW_HEADER.matcher(new String(bytes, 0, Math.min(n, 2048), StandardCharsets.ISO_8859_1)).results()
                        .forEach((match) -> newHeaders.add(match.group()));
                }
                to.getOutputStream().write(bytes, 0, n);
            }
        }
    }

    private interface SocketWork
    {
        void run() throws IOException;
    }

    private static void inBackground(final SocketWork work)
    {
        final Thread thread = new Thread(() ->
        {
            try
            {
                work.run();
            }
            catch (final IOException ignored)
            {
                // One side has closed its socket.
            }
        }, "relay");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close()
    {
        CloseHelper.close(listener);
    }
}
