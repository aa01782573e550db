package io.muster.operations.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.node.disk.DurableFiles;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.machine.Endpoint;
import io.muster.node.settings.Settings;
import io.muster.node.status.AccessToken;
import io.muster.node.status.HttpCaller;
import io.muster.node.status.HttpCaller.HttpReply;
import io.muster.node.text.TextFile;
import io.muster.node.tls.PemFile;
import io.muster.node.version.VersionFile;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;

import static io.muster.node.text.PlainJson.JSON;

/** Sends requests to an admin API, and converts its problems to exceptions with the same code. */
public final class AdminClient
{
    /** The default of {@code admin.port}. */
    public static final int PORT_DEFAULT = 20_090;

    private static final int PORT_MAX = 65_535;
    private static final int TIMEOUT_MS = 30_000;
    private static final String ANY_ADDRESS = "0\\.0\\.0\\.0|::";
    private static final String LOOPBACK = "http://(localhost|127\\.[0-9.]+|\\[::1])(:[0-9]+)?(/.*)?";

    private final HttpCaller http;
    private final String server;
    private final AccessToken token;

    /**
     * @param server    such as {@code https://admin.example.com:20090}; with a path if a proxy has the API there.
     * @param tokenFile contains the token and nothing else.
     * @param caFile    PEM certificates of a private authority; null to trust the public ones.
     * @throws CodedException OPTION_INVALID, API_UNENCRYPTED, CONFIG_MISSING.
     */
    public AdminClient(final String server, final Path tokenFile, final Path caFile)
    {
        if (!server.matches("https?://[^/\\s]+(/[\\w.~%-]+)*/?"))
        {
            throw ErrorCode.OPTION_INVALID.exception("'" + server + "' is not a URL such as https://host:20090");
        }
        if (server.startsWith("http:") && !server.matches(LOOPBACK))
        {
            throw ErrorCode.API_UNENCRYPTED.exception(server + " is not encrypted; use https");
        }
        this.server = server.endsWith("/") ? server.substring(0, server.length() - 1) : server;
        token = AccessToken.read("--token-file", tokenFile);
        http = HttpCaller.of(TIMEOUT_MS).withTrust(caFile == null ? null : PemFile.trusting("--ca-file", caFile));
    }

    /** True if the settings are those of an admin API with a first token. */
    public static boolean hasToken(final Settings admin)
    {
        return !tokenFileOf(admin).isEmpty();
    }

    private static String tokenFileOf(final Settings admin)
    {
        return admin.file("admin.tokenFile", "", "contains a token with the role admin");
    }

    /** Returns a client with the address and the first token of an admin API. @param caFile as in the constructor. */
    public static AdminClient of(final Settings admin, final Path caFile)
    {
        final String host = admin.text("admin.host", "127.0.0.1", "address of the admin API");
        final int port = admin.count("admin.port", PORT_DEFAULT, 1, PORT_MAX, "port of the admin API");
        final String scheme = admin.file("admin.tlsCertFile", "", "its certificate").isEmpty() ? "http" : "https";
        return new AdminClient(scheme + "://" + Endpoint.of(host.matches(ANY_ADDRESS) ? "localhost" : host, port),
            Path.of(tokenFileOf(admin)), caFile);
    }

    /** Returns the reply to a GET. @param path with its parameters. */
    public JsonNode get(final String path)
    {
        return send(path, Map.of("Authorization", token.header()), null);
    }

    /** Returns the reply to a POST. @param key makes a repetition harmless. */
    public JsonNode post(final String path, final ObjectNode body, final String key)
    {
        return send(path,
            Map.of("Authorization", token.header(), "Content-Type", "application/json", "Idempotency-Key", key),
            body.toString().getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the reply to a POST of a file, which can be repeated. */
    JsonNode upload(final String path, final Path file)
    {
        return upload(path, TextFile.bytes(file, VersionFile.BYTES_MAX, ErrorCode.VERSION_TOO_LARGE));
    }

    JsonNode upload(final String path, final byte[] body)
    {
        return send(path, Map.of("Authorization", token.header(), "Content-Type", "application/octet-stream"), body);
    }

    /** Writes a file of a version, without its large page. */
    void download(final String path, final Path target)
    {
        try
        {
            DurableFiles.write(target,
                exchange(path, Map.of("Authorization", token.header(), "Accept", PortableJar.BUNDLE_TYPE), null));
        }
        catch (final IOException ex)
        {
            throw ErrorCode.API_UNREACHABLE.exception("cannot copy " + server + path + " (" + ex + ")", ex);
        }
    }

    /** @throws CodedException API_UNREACHABLE, or the problem that the API reports. */
    private JsonNode send(final String path, final Map<String, String> headers, final byte[] bodyOrNull)
    {
        try
        {
            return JSON.readTree(exchange(path, headers, bodyOrNull));
        }
        catch (final IOException | IllegalArgumentException ex)
        {
            throw ErrorCode.API_UNREACHABLE.exception("no reply from " + server + " (" + ex + ")", ex);
        }
    }

    private byte[] exchange(final String path, final Map<String, String> headers, final byte[] bodyOrNull)
        throws IOException
    {
        final HttpReply reply = http.send(server + path, headers, bodyOrNull);
        if (reply.status() == HttpURLConnection.HTTP_UNAUTHORIZED)
        {
            throw ErrorCode.TOKEN_INVALID.exception("the token is unknown, expired or revoked");
        }
        if (reply.status() >= HttpURLConnection.HTTP_MULT_CHOICE)
        {
            if (!reply.text().startsWith("{"))
            {
                throw errorOfProxy(reply.status(), bodyOrNull);
            }
            final JsonNode body = JSON.readTree(reply.body());
            throw errorOf(body.path("code").asText(), body.path("detail").asText()).orElseGet(() ->
                ErrorCode.API_UNREACHABLE.exception(server + " replied with an unknown code: " + body));
        }
        return reply.body();
    }

    private CodedException errorOfProxy(final int status, final byte[] bodyOrNull)
    {
        return ErrorCode.API_UNREACHABLE.exception(
            status == HttpURLConnection.HTTP_ENTITY_TOO_LARGE && bodyOrNull != null ?
            "a proxy at " + server + " refuses a request of " + -(-bodyOrNull.length >> 10) +
            " KiB; raise its limit, such as client_max_body_size of nginx" :
            server + " replied with the status " + status + ", and not as an admin API does");
    }

    /** Returns the exception for a code such as {@code M0314}, or empty if this build has no such code. */
    public static Optional<CodedException> errorOf(final String code, final String detail)
    {
        return Arrays.stream(ErrorCode.values()).filter((error) -> error.code().equals(code)).findFirst()
            .map((error) -> error.exception(detail));
    }

    /** Returns the URL of the server. */
    @Override
    public String toString()
    {
        return server;
    }
}
