package io.muster.world.account;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.node.error.ErrorCode;
import io.muster.node.status.HttpCaller;
import io.muster.node.status.HttpCaller.HttpReply;
import io.muster.node.status.RetryGate;
import io.muster.node.time.RunClock;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

import static io.muster.node.text.PlainJson.JSON;

/** The HTTP requests to one external service. It reports when the service fails, and when it is back. */
final class ServiceRequests
{
    private static final int TIMEOUT_MS = 3_000;
    private static final int REPLY_BYTES_MAX = 256 * 1024;
    private static final HttpCaller HTTP = HttpCaller.of(TIMEOUT_MS).withReplyBytesMax(REPLY_BYTES_MAX);

    private final AtomicBoolean isAway = new AtomicBoolean();
    private final RetryGate gate = new RetryGate(System::currentTimeMillis);
    private final String service;
    private final Consumer<String> warnings;

    /** Takes what it needs from a reply. */
    @FunctionalInterface
    interface ReplyReader<T>
    {
        /** Reads a reply. @throws IOException with a message for the log if the reply cannot be used. */
        T read(JsonNode reply) throws IOException;
    }

    ServiceRequests(final String service, final Consumer<String> warnings)
    {
        this.service = service;
        this.warnings = warnings;
    }

    /** True if the last request has failed. */
    boolean isAway()
    {
        return isAway.get();
    }

    /** Gets a JSON document without following redirects. This method blocks. */
    <T> T get(final String url, final ReplyReader<T> reader) throws IOException
    {
        try
        {
            final T result = reader.read(fetch(url));
            if (isAway.getAndSet(false))
            {
                warnings.accept(service + " is back");
            }
            return result;
        }
        catch (final IOException ex)
        {
            if (!isAway.getAndSet(true))
            {
                warnings.accept(ErrorCode.ISSUER_AWAY.exception(service + ": " + ex.getMessage()).getMessage());
            }
            throw ex;
        }
    }

    /** The URL may contain a key, and the JDK's exceptions may quote the URL. So only their class is passed on. */
    JsonNode fetch(final String url) throws IOException
    {
        gate.pass();
        final HttpReply reply;
        try
        {
            reply = gate.note(send(url));
            if (reply.isOk())
            {
                return JSON.readTree(reply.exactText());
            }
        }
        catch (final IOException | IllegalArgumentException ex)
        {
            throw new IOException("no valid reply (" + ex.getClass().getSimpleName() + ")");
        }
        throw new IOException("HTTP status " + reply.status());
    }

    /** A login must not fail because the server did not run during its request. */
    private static HttpReply send(final String url) throws IOException
    {
        final Map<String, String> headers = Map.of("Accept", "application/json");
        final long pausedNs = RunClock.INSTANCE.pausedNs();
        try
        {
            return HTTP.send(url, headers, null);
        }
        catch (final IOException ex)
        {
            if (!RunClock.INSTANCE.wasHeldUp(pausedNs))
            {
                throw ex;
            }
            return HTTP.send(url, headers, null);
        }
    }
}
