package io.muster.console.remote;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.status.AccessToken;
import io.muster.node.tls.PemFile;

import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Sends requests to an admin API, and converts its problems to exceptions with the same code. */
public final class AdminClient
{
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int PAGE_MAX = 1_000;
    private static final int ERRORS_FROM = 400;
    private static final String LOOPBACK = "http://(localhost|127\\.[0-9.]+|\\[::1])(:[0-9]+)?/?";

    /** Shared, since each client has threads of its own. */
    private static final HttpClient CLIENT = HttpClient.newBuilder().connectTimeout(TIMEOUT).build();

    private final ObjectMapper mapper = new ObjectMapper();
    private final HttpClient client;
    private final String server;
    private final AccessToken token;

    /**
     * @param server    such as {@code https://admin.example.com:20090}.
     * @param tokenFile contains the token and nothing else.
     * @param caFile    PEM certificates of a private authority; null to trust the public ones.
     * @throws CodedException OPTION_INVALID, API_UNENCRYPTED, CONFIG_MISSING.
     */
    public AdminClient(final String server, final Path tokenFile, final Path caFile)
    {
        if (!server.matches("https?://[^/\\s]+/?"))
        {
            throw ErrorCode.OPTION_INVALID.exception("'" + server + "' is not a URL such as https://host:20090");
        }
        if (server.startsWith("http:") && !server.matches(LOOPBACK))
        {
            throw ErrorCode.API_UNENCRYPTED.exception(server + " is not encrypted; use https");
        }
        this.server = server.endsWith("/") ? server.substring(0, server.length() - 1) : server;
        token = AccessToken.read("--token-file", tokenFile);
        client = caFile == null ? CLIENT :
            HttpClient.newBuilder().connectTimeout(TIMEOUT).sslContext(PemFile.trusting("--ca-file", caFile)).build();
    }

    /** Returns the reply to a GET. @param path with its parameters. */
    public JsonNode get(final String path)
    {
        return send(request(path).GET());
    }

    /** Returns the first records of a table that match, from as many pages as needed. @param order may be null. */
    public RecordPage read(final String path, final String where, final String order, final int limit)
    {
        final String query = "/v1/" + encoded(path) + "?where=" + encoded(where) +
            (order == null ? "" : "&order=" + encoded(order));
        final List<ObjectNode> rows = new ArrayList<>();
        JsonNode page;
        String after = "";
        do
        {
            page = get(query + "&limit=" + Math.min(PAGE_MAX, limit - rows.size()) + after);
            page.path("items").forEach((item) -> rows.add((ObjectNode)item));
            after = "&after=" + page.path("next").asText();
        }
        while (page.has("next") && rows.size() < limit);
        return new RecordPage(rows, page.has("next"), page.path("position").asLong(), toString());
    }

    private static String encoded(final String text)
    {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    /** Returns the reply to a POST. @param key makes a repetition harmless. */
    public JsonNode post(final String path, final ObjectNode body, final String key)
    {
        return send(request(path).header("Content-Type", "application/json").header("Idempotency-Key", key)
            .POST(HttpRequest.BodyPublishers.ofString(body.toString(), StandardCharsets.UTF_8)));
    }

    private HttpRequest.Builder request(final String path)
    {
        return HttpRequest.newBuilder(URI.create(server + path)).timeout(TIMEOUT)
            .header("Authorization", token.header());
    }

    /** @throws CodedException API_UNREACHABLE, or the problem that the API reports. */
    private JsonNode send(final HttpRequest.Builder request)
    {
        try
        {
            final HttpResponse<String> response =
                client.send(request.build(), HttpResponse.BodyHandlers.ofString(StandardCharsets.UTF_8));
            final JsonNode body = mapper.readTree(response.body());
            if (response.statusCode() >= ERRORS_FROM)
            {
                throw problem(body);
            }
            return body;
        }
        catch (final IOException ex)
        {
            throw ErrorCode.API_UNREACHABLE.exception("no reply from " + server + " (" + ex + ")", ex);
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            throw ErrorCode.API_UNREACHABLE.exception("interrupted while waiting for " + server, ex);
        }
    }

    private CodedException problem(final JsonNode body)
    {
        final String code = body.path("code").asText();
        final String detail = body.path("detail").asText();
        return Arrays.stream(ErrorCode.values()).filter((error) -> error.code().equals(code)).findFirst()
            .map((error) -> error.exception(detail))
            .orElseGet(() -> ErrorCode.API_UNREACHABLE.exception(server + " replied with an unknown code: " + body));
    }

    /** Returns the URL of the server. */
    @Override
    public String toString()
    {
        return server;
    }
}
