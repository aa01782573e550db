package io.muster.operations.local;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.key.PageKey;
import io.muster.node.machine.Endpoint;
import io.muster.node.settings.MasterMembers.Member;
import io.muster.node.status.AccessToken;
import io.muster.node.status.HttpCaller;
import io.muster.node.status.HttpCaller.HttpReply;
import io.muster.node.status.PageCaller;
import io.muster.node.version.VersionTransfer;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import static io.muster.node.text.PlainJson.JSON;

/** Reads the nodes' status pages, and sends commands to them. */
final class StatusClient
{
    private static final int CONNECT_TIMEOUT_MS = 500;
    /** The property is for tests, which must not mistake a busy machine for a node that is down. */
    private static final int REPLY_TIMEOUT_MS = Integer.getInteger("muster.replyTimeoutMs", 2_000);
    /** A command passes through the log, and the master waits for its leader. */
    private static final int COMMAND_TIMEOUT_MS = 15_000;

    private final Path tokenFile;
    private final PageKey key;

    /** @param tokenFile contains the token of the pages; it may not exist yet, and neither may the key beside it. */
    StatusClient(final Path tokenFile)
    {
        this(tokenFile, PageKey.beside(tokenFile));
    }

    StatusClient(final Path tokenFile, final PageKey key)
    {
        this.tokenFile = tokenFile;
        this.key = key;
    }

    /** Returns the access to the files of versions, with the same secrets. */
    VersionTransfer versions(final List<Member> masters)
    {
        return new VersionTransfer(masters, Files.isRegularFile(tokenFile) ? tokenFile.toString() : "", key);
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

    /** True if this process has no key, and a node shows its status only with one. */
    boolean needsKey(final NodeSpec spec)
    {
        return key.proof().isEmpty() && send(spec, "/status", null, REPLY_TIMEOUT_MS)
            .filter((reply) -> reply.text().startsWith(ErrorCode.PAGE_KEY_DIFFERS.code())).isPresent();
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
        return send(spec, "/query", query, REPLY_TIMEOUT_MS).filter(HttpReply::isOk).map(HttpReply::body);
    }

    /**
     * Sends a command to a master and returns the reply, or empty when there is none.
     *
     * @param path with parameters.
     * @throws CodedException OPTION_INVALID if the master refuses a parameter, such as a text that is too long.
     */
    Optional<String> command(final NodeSpec spec, final String path, final byte[] body)
    {
        final Optional<HttpReply> reply = send(spec, path, body, COMMAND_TIMEOUT_MS);
        final String text = reply.map((it) -> it.text().trim()).orElse("");
        if (reply.filter((it) -> it.status() == HttpURLConnection.HTTP_BAD_REQUEST).isPresent())
        {
            throw new CodedException(ErrorCode.OPTION_INVALID, text);
        }
        return reply.filter(HttpReply::isOk).map((it) -> text);
    }

    private JsonNode parse(final byte[] body)
    {
        try
        {
            return JSON.readTree(body);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    private Optional<byte[]> get(final NodeSpec spec, final String path)
    {
        return send(spec, path, null, REPLY_TIMEOUT_MS).filter(HttpReply::isOk).map(HttpReply::body);
    }

    /** Returns the reply, or empty when there is none. @param body of a POST, or null for a GET. */
    private Optional<HttpReply> send(final NodeSpec spec, final String path, final byte[] body, final int timeoutMs)
    {
        try
        {
            return Optional.of(new PageCaller(HttpCaller.of(CONNECT_TIMEOUT_MS).withReplyTimeout(timeoutMs), key)
                .send("http://" + Endpoint.resolved(spec.host(), spec.statusPort()) + path, headers(), body));
        }
        catch (final IOException ex)
        {
            return Optional.empty();
        }
    }

    private Map<String, String> headers()
    {
        return !Files.isRegularFile(tokenFile) ? Map.of() :
            Map.of("Authorization", AccessToken.read("the token of ./muster up", tokenFile).header());
    }
}
