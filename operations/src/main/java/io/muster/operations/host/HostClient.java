package io.muster.operations.host;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.key.PageKey;
import io.muster.node.status.AccessToken;
import io.muster.node.status.HttpCaller;
import io.muster.node.status.HttpCaller.HttpReply;
import io.muster.node.status.PageCaller;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

import static io.muster.node.text.PlainJson.JSON;

/** Sends requests to a host agent. */
public final class HostClient
{
    private static final HttpCaller HTTP = HttpCaller.of(5_000);
    private final String address;
    private final AccessToken token;
    private final PageCaller caller;

    /** @param address {@code host:port} of the agent. @throws CodedException if the token cannot be read. */
    public HostClient(final String address, final Path tokenFile)
    {
        this.address = address;
        token = AccessToken.read("hostTokenFile", tokenFile);
        caller = new PageCaller(HTTP, PageKey.beside(tokenFile));
    }

    /** Checks that a build can be started. @throws CodedException HOST_REFUSED. */
    public void requireBuild(final String build)
    {
        if (!build.equals(HostRequest.DEFAULT_BUILD))
        {
            send("/build?name=" + URLEncoder.encode(build, StandardCharsets.UTF_8), null);
        }
    }

    /** Sends a request. The agent carries it out later. @throws CodedException HOST_REFUSED. */
    public void send(final HostRequest request)
    {
        send(request.path(), new byte[0]);
    }

    /**
     * Returns the state of a process: name, state, pid, ageMs, build, restarts and lastError.
     *
     * @throws CodedException HOST_REFUSED.
     */
    public JsonNode process(final String name)
    {
        return find(name).orElseThrow(() ->
            new CodedException(ErrorCode.HOST_REFUSED, "the host agent at " + address + " has no process " + name));
    }

    /** As {@link #process}, but empty if the agent has no such process. */
    public Optional<JsonNode> find(final String name)
    {
        try
        {
            for (final JsonNode process : JSON.readTree(send("/processes", null)))
            {
                if (process.path("name").asText().equals(name))
                {
                    return Optional.of(process);
                }
            }
        }
        catch (final IOException ex)
        {
            throw new CodedException(ErrorCode.HOST_REFUSED, "the host agent at " + address + " sent an invalid reply");
        }
        return Optional.empty();
    }

    private String send(final String path, final byte[] bodyOrNull)
    {
        try
        {
            final HttpReply reply =
                caller.send("http://" + address + path, Map.of("Authorization", token.header()), bodyOrNull);
            if (!reply.isOk())
            {
                throw ErrorCode.HOST_REFUSED.exception(reply.status() == HttpURLConnection.HTTP_UNAUTHORIZED ?
                    "the host agent at " + address + " refuses the token of hostTokenFile" : reply.text().strip());
            }
            return reply.text();
        }
        catch (final IOException ex)
        {
            throw new CodedException(ErrorCode.HOST_REFUSED, "the host agent at " + address + " does not reply");
        }
    }
}
