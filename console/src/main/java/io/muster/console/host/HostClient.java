package io.muster.console.host;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.status.AccessToken;

import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;

/** Sends requests to a host agent. */
public final class HostClient
{
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int OK = 200;

    /** Shared, since each client has threads of its own. */
    private static final HttpClient CLIENT =
        HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(TIMEOUT).build();
    private final String address;
    private final AccessToken token;

    /** @param address {@code host:port} of the agent. @throws CodedException if the token cannot be read. */
    public HostClient(final String address, final Path tokenFile)
    {
        this.address = address;
        token = AccessToken.read("hostTokenFile", tokenFile);
    }

    /** Checks that a build can be started. @throws CodedException HOST_REFUSED. */
    public void requireBuild(final String build)
    {
        if (!build.equals(HostRequest.DEFAULT_BUILD))
        {
            send("/build?name=" + URLEncoder.encode(build, StandardCharsets.UTF_8), "GET");
        }
    }

    /** Sends a request. The agent carries it out later. @throws CodedException HOST_REFUSED. */
    public void send(final HostRequest request)
    {
        send(request.path(), "POST");
    }

    /**
     * Returns the state of a process: name, state, pid, ageMs, build, restarts and lastError.
     *
     * @throws CodedException HOST_REFUSED.
     */
    public JsonNode process(final String name)
    {
        try
        {
            for (final JsonNode process : JSON.readTree(send("/processes", "GET")))
            {
                if (process.path("name").asText().equals(name))
                {
                    return process;
                }
            }
        }
        catch (final IOException ex)
        {
            throw new CodedException(ErrorCode.HOST_REFUSED, "the host agent at " + address + " sent an invalid reply");
        }
        throw new CodedException(ErrorCode.HOST_REFUSED, "the host agent at " + address + " has no process " + name);
    }

    private String send(final String path, final String method)
    {
        try
        {
            final HttpResponse<String> response = CLIENT.send(HttpRequest.newBuilder(
                URI.create("http://" + address + path)).timeout(TIMEOUT).header("Authorization", token.header())
                .method(method, HttpRequest.BodyPublishers.noBody()).build(), HttpResponse.BodyHandlers.ofString());
            if (response.statusCode() != OK)
            {
                throw new CodedException(ErrorCode.HOST_REFUSED, response.body().strip());
            }
            return response.body();
        }
        catch (final IOException ex)
        {
            throw new CodedException(ErrorCode.HOST_REFUSED, "the host agent at " + address + " does not reply");
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            throw new CodedException(ErrorCode.HOST_REFUSED, "interrupted");
        }
    }
}
