package io.muster.admin;

import io.muster.node.disk.DurableFiles.FileContent;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The body of a response that is too large for the heap and for a temporary file. A thread of its own writes the body,
 * and waits for the caller to read each part, so that a slow caller occupies no worker of the API.
 */
final class StreamedBody extends OutputStream
{
    private static final int PART_BYTES = 256 << 10;
    /** A caller that takes longer to read a part loses its connection. */
    private static final long PART_S_MAX = 120;

    private final HttpServerResponse response;

    private StreamedBody(final HttpServerResponse response)
    {
        this.response = response;
    }

    /** Fails only if nothing was sent. A later failure cuts the connection, so the caller has no whole reply. */
    static Future<Void> send(final HttpServerResponse response, final FileContent body)
    {
        final Promise<Void> sent = Promise.promise();
        final Thread thread = new Thread(() ->
        {
            try
            {
                final OutputStream out = new BufferedOutputStream(new StreamedBody(response), PART_BYTES);
                body.writeTo(out);
                out.flush();
                response.end().onComplete((ended) -> sent.complete());
            }
            catch (final IOException | RuntimeException ex)
            {
                if (response.headWritten())
                {
                    response.reset();
                    sent.complete();
                }
                else
                {
                    sent.fail(ex);
                }
            }
        }, "download");
        thread.setDaemon(true);
        thread.start();
        return sent.future();
    }

    @Override
    public void write(final int value) throws IOException
    {
        write(new byte[]{ (byte)value }, 0, 1);
    }

    @Override
    public void write(final byte[] bytes, final int offset, final int length) throws IOException
    {
        try
        {
            if (!response.headWritten())
            {
                response.setChunked(true);
            }
            response.write(Buffer.buffer(length).appendBytes(bytes, offset, length))
                .toCompletionStage().toCompletableFuture().get(PART_S_MAX, TimeUnit.SECONDS);
        }
        catch (final ExecutionException | InterruptedException | TimeoutException ex)
        {
            throw new IOException(ex);
        }
    }
}
