package io.muster.console.local;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.machine.Endpoint;
import io.muster.node.status.AccessToken;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** An HTTP client for the nodes' status pages. */
final class StatusClient
{
    private static final Duration CONNECT_TIMEOUT = Duration.ofMillis(500);
    private static final Duration REPLY_TIMEOUT = Duration.ofSeconds(2);
    /** A command passes through the log, and the master waits for its leader. */
    private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(15);
    private static final int OK = 200;
    private static final int BAD_REQUEST = 400;

    /** Shared, since each client has threads of its own. */
    private static final HttpClient CLIENT =
        HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(CONNECT_TIMEOUT).build();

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
        return send(request(spec, "/query").POST(HttpRequest.BodyPublishers.ofByteArray(query)).build());
    }

    /**
     * Sends a command to a master and returns the reply, or empty when there is none.
     *
     * @param path with parameters.
     * @throws CodedException OPTION_INVALID if the master refuses a parameter, such as a text that is too long.
     */
    Optional<String> command(final NodeSpec spec, final String path, final byte[] body)
    {
        final Optional<HttpResponse<byte[]>> reply = reply(
            request(spec, path).timeout(COMMAND_TIMEOUT).POST(HttpRequest.BodyPublishers.ofByteArray(body)).build());
        final String text = reply.map((it) -> new String(it.body(), StandardCharsets.UTF_8).trim()).orElse("");
        if (reply.filter((it) -> it.statusCode() == BAD_REQUEST).isPresent())
        {
            throw new CodedException(ErrorCode.OPTION_INVALID, text);
        }
        return reply.filter((it) -> it.statusCode() == OK).map((it) -> text);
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
        return send(request(spec, path).build());
    }

    private HttpRequest.Builder request(final NodeSpec spec, final String path)
    {
        final HttpRequest.Builder request = HttpRequest
            .newBuilder(URI.create("http://" + Endpoint.of(spec.host(), spec.statusPort()) + path))
            .timeout(REPLY_TIMEOUT);
        return Files.isRegularFile(tokenFile) ?
            request.header("Authorization", AccessToken.read("the token of ./muster up", tokenFile).header()) :
            request;
    }

    private Optional<byte[]> send(final HttpRequest request)
    {
        return reply(request).filter((reply) -> reply.statusCode() == OK).map(HttpResponse::body);
    }

    private static Optional<HttpResponse<byte[]>> reply(final HttpRequest request)
    {
        try
        {
            return Optional.of(CLIENT.send(request, HttpResponse.BodyHandlers.ofByteArray()));
        }
        catch (final IOException ex)
        {
            return Optional.empty();
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }
}
