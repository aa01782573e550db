package io.muster.console.local;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.machine.Endpoint;
import io.muster.node.status.AccessToken;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * An HTTP client for the nodes' status pages. That of {@code java.net.http} would make each command slower: it loads
 * TLS, and its selector thread delays the exit of the JVM.
 */
final class StatusClient
{
    private static final int CONNECT_TIMEOUT_MS = 500;
    /** The property is for tests, which must not mistake a busy machine for a node that is down. */
    private static final int REPLY_TIMEOUT_MS = Integer.getInteger("muster.replyTimeoutMs", 2_000);
    /** A command passes through the log, and the master waits for its leader. */
    private static final int COMMAND_TIMEOUT_MS = 15_000;

    private final ObjectMapper mapper = new ObjectMapper();
    private final Path tokenFile;

    /** @param tokenFile contains the token of the pages; it may not exist yet. */
    StatusClient(final Path tokenFile)
    {
        this.tokenFile = tokenFile;
    }

    /** Returns the status page, or empty when the node does not reply. */
    Optional<NodeStatus> read(final NodeSpec spec)
    {
        return get(spec, "/status").map((body) -> new NodeStatus(spec, parse(body)));
    }

    /** Returns a page that consists of JSON, or empty when the node does not reply, or is another program. */
    Optional<JsonNode> page(final NodeSpec spec, final String path)
    {
        try
        {
            return get(spec, path).map(this::parse);
        }
        catch (final UncheckedIOException malformed)
        {
            return Optional.empty();
        }
    }

    /** Returns a page as text, or empty when the node does not reply. */
    Optional<String> text(final NodeSpec spec, final String path)
    {
        return get(spec, path).map((body) -> new String(body, StandardCharsets.UTF_8));
    }

    /** True if the node reports that it is healthy. */
    boolean isHealthy(final NodeSpec spec)
    {
        return read(spec).filter((status) -> status.values().path("healthy").asBoolean()).isPresent();
    }

    /** True if the answer of a probe is yes, such as {@code /readyz}. */
    boolean probe(final NodeSpec spec, final String path)
    {
        return get(spec, path).isPresent();
    }

    /** Sends a query to a master and returns the reply, or empty when there is none. */
    Optional<byte[]> query(final NodeSpec spec, final byte[] query)
    {
        return send(spec, "/query", query, REPLY_TIMEOUT_MS).filter(Response::isOk).map(Response::body);
    }

    /**
     * Sends a command to a master and returns the reply, or empty when there is none.
     *
     * @param path with parameters.
     * @throws CodedException OPTION_INVALID if the master refuses a parameter, such as a text that is too long.
     */
    Optional<String> command(final NodeSpec spec, final String path, final byte[] body)
    {
        final Optional<Response> reply = send(spec, path, body, COMMAND_TIMEOUT_MS);
        final String text = reply.map((it) -> new String(it.body(), StandardCharsets.UTF_8).trim()).orElse("");
        if (reply.filter((it) -> it.status() == HttpURLConnection.HTTP_BAD_REQUEST).isPresent())
        {
            throw new CodedException(ErrorCode.OPTION_INVALID, text);
        }
        return reply.filter(Response::isOk).map((it) -> text);
    }

    private JsonNode parse(final byte[] body)
    {
        try
        {
            return mapper.readTree(body);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    private Optional<byte[]> get(final NodeSpec spec, final String path)
    {
        return send(spec, path, null, REPLY_TIMEOUT_MS).filter(Response::isOk).map(Response::body);
    }

    /** Returns the reply, or empty when there is none. @param body of a POST, or null for a GET. */
    private Optional<Response> send(final NodeSpec spec, final String path, final byte[] body, final int timeoutMs)
    {
        try
        {
            final HttpURLConnection connection = connection(spec, path);
            connection.setReadTimeout(timeoutMs);
            if (body != null)
            {
                post(connection, body);
            }
            return Optional.of(Response.read(connection));
        }
        catch (final IOException ex)
        {
            return Optional.empty();
        }
    }

    private HttpURLConnection connection(final NodeSpec spec, final String path) throws IOException
    {
        final URI uri = URI.create("http://" + Endpoint.resolved(spec.host(), spec.statusPort()) + path);
        final HttpURLConnection connection = (HttpURLConnection)uri.toURL().openConnection(Proxy.NO_PROXY);
        connection.setConnectTimeout(CONNECT_TIMEOUT_MS);
        connection.setInstanceFollowRedirects(false);
        if (Files.isRegularFile(tokenFile))
        {
            connection.setRequestProperty(
                "Authorization", AccessToken.read("the token of ./muster up", tokenFile).header());
        }
        return connection;
    }

    /** Streams the body. The JDK would send a buffered one again if the connection closed before the reply. */
    private static void post(final HttpURLConnection connection, final byte[] body) throws IOException
    {
        connection.setDoOutput(true);
        connection.setFixedLengthStreamingMode(body.length);
        try (OutputStream out = connection.getOutputStream())
        {
            out.write(body);
        }
    }

    private record Response(int status, byte[] body)
    {
        /** @throws IOException also if the body is shorter than announced, which the JDK does not report. */
        static Response read(final HttpURLConnection connection) throws IOException
        {
            final int status = connection.getResponseCode();
            try (InputStream in = status < HttpURLConnection.HTTP_BAD_REQUEST ?
                connection.getInputStream() : connection.getErrorStream())
            {
                final byte[] body = in == null ? new byte[0] : in.readAllBytes();
                if (body.length < connection.getContentLengthLong())
                {
                    throw new EOFException();
                }
                return new Response(status, body);
            }
        }

        boolean isOk()
        {
            return status == HttpURLConnection.HTTP_OK;
        }
    }
}
