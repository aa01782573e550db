package io.muster.admin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.admin.access.Role;
import io.muster.admin.access.StreamLimit;
import io.muster.admin.access.TokenFile;
import io.muster.node.Await;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.settings.Settings;
import io.muster.node.status.AccessToken;
import io.muster.operations.cluster.AdminClient;
import io.muster.operations.cluster.Cluster;
import io.muster.operations.local.PortBlock;
import org.agrona.CloseHelper;
import org.agrona.concurrent.CachedNanoClock;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The admin API without a cluster: what it refuses, and how it replies while no master does. */
class AdminServerTest
{
    private static final HttpClient CLIENT = HttpClient.newHttpClient();
    private static final ByteArrayOutputStream AUDIT = new ByteArrayOutputStream();
    private static final CachedNanoClock CLOCK = new CachedNanoClock();
    /** No master listens on them. */
    private static final PortBlock PORTS = PortBlock.claim();
    private static final String MEMBERS = "0=127.0.0.1:" + PORTS.port(0);

    private static final String CONSOLE = "X-Muster-Console";
    private static final int FREE_ATTEMPTS = 5;
    private static final int CHANGES_MAX = 30;

    @TempDir
    private static Path folder;
    private static AdminServer server;
    private static Path tokenFile;
    private static String token;
    private static TokenFile tokens;

    @BeforeAll
    static void start() throws IOException
    {
        token = AccessToken.random().value();
        tokenFile = folder.resolve("token");
        Files.createFile(tokenFile, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(tokenFile, token);
        final Path tokensFile = folder.resolve("tokens");
        tokens = new TokenFile(tokensFile);
        server = AdminServer.start(AdminSettings.of(Settings.of(null, Map.of(
            "admin.port", "0", "admin.changesPerMinute", String.valueOf(CHANGES_MAX),
            "admin.tokenFile", tokenFile.toString(), "admin.tokensFile", tokensFile.toString(),
            "master.members", MEMBERS))), new PrintStream(AUDIT), CLOCK);
    }

    @AfterAll
    static void stop()
    {
        server.close();
        PORTS.close();
    }

    @BeforeEach
    void outlastTheLimitsOfOtherTests()
    {
        CLOCK.advance(TimeUnit.HOURS.toNanos(1));
    }

    @Test
    void shouldRefuseRequestsThatDoNotMatchTheContract() throws Exception
    {
        assertProblem(400, "M0370", get("/v1/nodes?limit=many"));
        assertProblem(400, "M0370", get("/v1/nodes?limit=1001"));
        assertTrue(get("/v1/nodes?limit=1001").body().contains("limit"));
        assertProblem(404, "M0371", get("/v1/unicorns"));
        assertProblem(405, "M0371", CLIENT.send(request("/v1/nodes").DELETE().build(),
            HttpResponse.BodyHandlers.ofString()));
    }

    @Test
    void shouldReplyToHeadAsToGetWithoutTheBody() throws Exception
    {
        for (final String path : List.of("/", "/metrics", "/v1/cluster", "/v1/nodes?limit=many", "/v1/unicorns"))
        {
            final HttpResponse<String> whole = get(path);
            final String head = head(path);

            assertTrue(head.startsWith("HTTP/1.1 " + whole.statusCode() + " ") && head.endsWith("\r\n\r\n"), head);
            assertTrue(head.contains(whole.headers().firstValue("Content-Type").orElseThrow()), head);
        }
        assertTrue(head("/v1/events").contains("text/event-stream"));
    }

    /** Uses a socket, since an HTTP client would not show a body. */
    private static String head(final String path) throws IOException
    {
        try (Socket socket = new Socket("127.0.0.1", server.port()))
        {
            socket.getOutputStream().write(("HEAD " + path + " HTTP/1.1\r\nHost: muster.example\r\n" +
                "Authorization: Bearer " + token + "\r\nConnection: close\r\n\r\n").getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void shouldReplyWithoutACluster() throws Exception
    {
        final HttpResponse<String> cluster = get("/v1/cluster");
        assertEquals(200, cluster.statusCode(), cluster::body);
        assertTrue(new ObjectMapper().readTree(cluster.body()).path("leader").isNull(), cluster::body);

        final HttpResponse<String> nodes = get("/v1/nodes");
        assertProblem(503, "M0222", nodes);
        assertEquals("1", nodes.headers().firstValue("Retry-After").orElse(null));
        assertTrue(get("/v1/openapi.yaml").body().startsWith("openapi: 3.1"));
    }

    /** Every endpoint of the contract with every role, and every kind of operation. */
    @Test
    void shouldPermitExactlyWhatTheContractPermits() throws Exception
    {
        final Map<Role, String> tokenOf = new EnumMap<>(Role.class);
        for (final Role role : Role.values())
        {
            tokenOf.put(role, newToken(role));
        }
        final List<ContractCall> calls = ContractCall.all();
        assertTrue(calls.size() > 22, calls::toString);
        for (final ContractCall call : calls)
        {
            CLOCK.advance(TimeUnit.MINUTES.toNanos(1));
            for (final Role role : Role.values())
            {
                final HttpResponse<InputStream> response = CLIENT.send(
                    call.request(server.port(), tokenOf.get(role)), HttpResponse.BodyHandlers.ofInputStream());
                final int status = response.statusCode();
                final String cell = role.word() + ": " + call + " " + status;
                assertEquals(!call.allows(role), status == 403, cell);
                assertTrue(status != 400 && status != 401, cell);
                response.body().close();
            }
        }
    }

    @Test
    void shouldCheckGrantsAndKeepSearchesOutOfTheAudit() throws Exception
    {
        for (final String assets : List.of("{}", "{\"coins\": 1.5}", "{\"coins\": 9007199254740992}"))
        {
            assertProblem(400, "M0370", post("/v1/accounts/7/grant", "{\"assets\": " + assets + "}", token));
        }
        assertProblem(400, "M0370", post("/v1/accounts/7/ban", "{\"reason\": \"a\\nb\"}", token));
        assertProblem(400, "M0370", get("/v1/accounts/7/ledger?after=x"));
        assertProblem(400, "M0370", get("/v1/accounts/ada"));

        for (int i = 0; i <= CHANGES_MAX; i++)
        {
            assertProblem(503, "M0590", post("/v1/accounts/search", "{\"text\": \"ada@example.com\"}", token));
        }

        assertTrue(AUDIT.toString().contains("/v1/accounts/search") && !AUDIT.toString().contains("ada@"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {
        "accounts/7/grant | {'assets': {'a': 1, 'a': 2}} | line 1 of the body: assets.a is given twice",
        "accounts/7/grant | {'assets': {'a': 1}} {} | text follows the end",
        "accounts/7/grant | {'assets': {'a' 1}} | line 1 of the body: not JSON",
        "accounts/7/ban | {'reason': null} | reason is invalid: its type is null, and must be string",
        "accounts/7/ban | {'reason': 'a', 'untilMs': 1893456000000000} | counts milliseconds",
        "accounts/7/mute | {'reason': 'a', 'untilMs': 1893456000} | counts milliseconds",
        "accounts/7/ban?untilMs=1893456000000 | {'reason': 'a'} | the parameter untilMs is unknown",
        "leaderboards/a/strike?id=8 | {'id': 7} | the parameter id is unknown",
        "guilds/1/kick | {'accountId': 18446744073709551623} | accountId is too large",
        "keys/revoke | {'user': 'ada'} | the field user is unknown" })
    void shouldRefuseARequestThatWouldDoSomethingElse(final String path, final String body, final String cause)
        throws Exception
    {
        final HttpResponse<String> response = post("/v1/" + path, body.replace('\'', '"'), token);

        assertEquals(400, response.statusCode(), response::body);
        assertTrue(response.body().contains(cause), response::body);
    }

    @Test
    void shouldTakeNinesForNoEnd() throws Exception
    {
        final String path = "/v1/accounts/7/ban";

        assertEquals(post(path, "{\"reason\": \"a\"}", token).body(),
            post(path, "{\"reason\": \"a\", \"untilMs\": 9999999999999999}", token).body());
    }

    @Test
    void shouldReadABodyAsAFileAndNameTheLimitOfAssets() throws Exception
    {
        final String assets =
            IntStream.range(0, 33).mapToObj((i) -> "\"a" + i + "\": 1,").collect(Collectors.joining());
        final String reply = post("/v1/accounts/7/grant", "\uFEFF{// a\n\"assets\": {" + assets + "}}", token).body();

        assertTrue(reply.contains("the number of its entries must be at most 32"), reply);
    }

    @Test
    void shouldNotSilentlyIgnoreAParameterOfARead() throws Exception
    {
        assertProblem(400, "M0370", get("/v1/users?where=node=11&where=state=seated"));
        assertProblem(400, "M0370", get("/v1/users?limit=5.0"));
        assertEquals(List.of("name"), get("/v1/tokens?name=ci").headers().allValues("X-Muster-Ignored"));
    }

    @Test
    void shouldRefuseDrillsByDefault() throws Exception
    {
        final HttpResponse<String> drill = post("{\"kind\": \"drill\", \"target\": \"game-1\"}", token);
        assertProblem(409, "M0372", drill);
        assertTrue(drill.body().contains("admin.drillsAllowed"), drill::body);
    }

    @Test
    void shouldRefuseOptionsOfOtherOperations() throws Exception
    {
        final HttpResponse<String> kick = post("{\"kind\": \"kick\", \"target\": \"ada\", \"force\": true}", token);
        assertProblem(400, "M0370", kick);
        assertTrue(kick.body().contains("kick has no option force"), kick::body);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {
        "{'kind': 'promote'}                                    | promote needs the field target",
        "{'kind': 'kick', 'target': ' '}                        | kick needs the field target",
        "{'kind': 'replace', 'target': 'game-1'}                | replace needs the field by",
        "{'kind': 'change-setting', 'target': 'master.grace'}   | change-setting needs the field value",
        "{'kind': 'change-queue', 'target': 'a'}                | exactly one of the fields definition, state, splitAt",
        "{'kind': 'promote', 'traget': 'master-0'}              | the field traget is unknown",
        "{'kind': 'promote', 'target': 0}                       | target is invalid: its type is number, and must be",
        "{'target': 'master-0'}                                 | the field kind is missing",
        "{'kind': 'promotion'}                                  | the field kind is invalid: it must be one of" })
    void shouldNameTheFieldThatIsMissingOrWrong(final String body, final String detail) throws Exception
    {
        final HttpResponse<String> response = post(body.replace('\'', '"'), token);
        assertProblem(400, "M0370", response);
        assertTrue(response.body().contains(detail), response::body);
    }

    /** The request gets as far as the masters, of which none runs. */
    @Test
    void shouldStillAcceptASnapshotWithATarget() throws Exception
    {
        assertEquals(503, post("{\"kind\": \"snapshot\", \"target\": \"master-0\"}", token).statusCode());
    }

    /** Each field of each example of the contract gets a wrong type, and is then left out. */
    @Test
    void shouldNameTheFieldOnEveryRoute() throws Exception
    {
        for (final ContractCall call : ContractCall.all().stream().filter((it) -> it.body().contains("{")).toList())
        {
            final ObjectNode valid = (ObjectNode)new ObjectMapper().readTree(call.body());
            for (final String field : valid.propertyStream().map(Map.Entry::getKey).toList())
            {
                CLOCK.advance(TimeUnit.HOURS.toNanos(1));
                final HttpResponse<String> wrong =
                    post(call.path(), valid.deepCopy().set(field, valid.arrayNode()).toString(), token);
                assertTrue(wrong.body().contains("the field " + field + " is invalid"), call + wrong.body());
                final HttpResponse<String> lacking =
                    post(call.path(), valid.deepCopy().without(field).toString(), token);
                assertTrue(lacking.statusCode() == 400 ? lacking.body().contains(field) :
                    !field.matches("kind|target|by|value"), call + " without " + field + lacking.body());
            }
        }
        assertTrue(get("/v1/checks/promote").body().contains("promote needs the field target"));
    }

    @Test
    void shouldTellAClientThatTheTokenOfItsChangeIsInvalid() throws Exception
    {
        final Path other = Files.writeString(Files.createTempFile(folder, "other", ""), AccessToken.random().value());
        final AdminClient client = new AdminClient("http://127.0.0.1:" + server.port(), other, null);

        assertEquals(ErrorCode.TOKEN_INVALID, assertThrows(CodedException.class,
            () -> client.post("/v1/operations", Cluster.change("snapshot", "", ""), "key-of-a-test")).error());
    }

    @Test
    void shouldLimitTheChangesOfEachToken() throws Exception
    {
        final String busy = newToken(Role.OPERATOR);
        for (int i = 0; i < CHANGES_MAX; i++)
        {
            assertProblem(503, "M0222", post("{\"kind\": \"snapshot\"}", busy));
        }
        final HttpResponse<String> last = post("{\"kind\": \"snapshot\"}", busy);
        assertProblem(429, "M0376", last);
        assertTrue(last.headers().firstValueAsLong("Retry-After").orElse(0) > 0, last::toString);
        assertProblem(503, "M0222", post("{\"kind\": \"snapshot\"}", newToken(Role.OPERATOR)));
    }

    @Test
    void shouldServeClientsThatTrustAPrivateAuthority() throws Exception
    {
        final PemCertificate certificate = PemCertificate.create(folder);
        try (AdminServer encrypted = AdminServer.start(AdminSettings.of(Settings.of(null, Map.of(
            "admin.port", "0", "admin.tokenFile", tokenFile.toString(),
            "admin.tokensFile", folder.resolve("other").toString(), "master.members", MEMBERS,
            "admin.tlsCertFile", certificate.cert().toString(),
            "admin.tlsKeyFile", certificate.key().toString()))), System.out, CLOCK))
        {
            final String url = "https://127.0.0.1:" + encrypted.port();
            assertTrue(new AdminClient(url, tokenFile, certificate.cert()).get("/v1/cluster").has("leader"));
            final AdminClient other = new AdminClient(url, tokenFile, null);
            assertEquals(ErrorCode.API_UNREACHABLE,
                assertThrows(CodedException.class, () -> other.get("/v1/cluster")).error());
            assertEquals(ErrorCode.OPTION_INVALID,
                assertThrows(CodedException.class, () -> new AdminClient(url, tokenFile, tokenFile)).error());
        }
    }

    @Test
    void shouldServeMetricsForEachTokenOfTheApi() throws Exception
    {
        for (final String valid : List.of(token, newToken(Role.VIEWER)))
        {
            assertTrue(get("/metrics", valid).body().contains("\nmuster_certificate_expiry_timestamp_seconds 0\n"));
        }
        for (int i = 0; i <= FREE_ATTEMPTS; i++)
        {
            final HttpResponse<String> refused = get("/metrics", "mst_78_" + "a".repeat(64));
            assertEquals(401, refused.statusCode());
            assertTrue(refused.body().contains("node.statusTokenFile"), refused::body);
        }
    }

    @Test
    void shouldTellAProxyNotToBufferEvents()
    {
        final HttpResponse<InputStream> events = openStream(token);
        CloseHelper.close(events.body());

        assertEquals("no", events.headers().firstValue("X-Accel-Buffering").orElse(null));
    }

    @Test
    void shouldAcceptATopicTwice() throws Exception
    {
        final HttpResponse<InputStream> events = CLIENT.send(
            request("/v1/events?topics=masters,masters").build(), HttpResponse.BodyHandlers.ofInputStream());
        assertEquals(200, events.statusCode());
        events.body().close();
    }

    @Test
    void shouldRefuseARevokedTokenAtOnce() throws Exception
    {
        final String stolen = newToken(Role.ADMIN);
        assertEquals(200, get("/v1/tokens", stolen).statusCode());
        assertTrue(tokens.revoke(TokenFile.idOf(stolen), System.currentTimeMillis()));
        assertProblem(401, "M0314", get("/v1/tokens", stolen));
        assertProblem(401, "M0314", get("/v1/tokens",
            tokens.create("old", Role.ADMIN, "test", 0, System.currentTimeMillis() - 1)));
    }

    @Test
    void shouldDelayClientsThatGuess() throws Exception
    {
        final String guess = "mst_77_" + "a".repeat(64);
        for (int i = 0; i < FREE_ATTEMPTS; i++)
        {
            assertProblem(401, "M0314", get("/v1/cluster", guess));
        }
        final HttpResponse<String> delayed = get("/v1/cluster", guess);
        assertProblem(429, "M0315", delayed);
        assertEquals("1", delayed.headers().firstValue("Retry-After").orElse(null));
        assertEquals(200, get("/v1/cluster", token).statusCode());
    }

    /** The names of players and operators are hidden from viewers, also from their conditions. */
    @Test
    void shouldNotLetViewersSearchByCode() throws Exception
    {
        final String viewer = newToken(Role.VIEWER);
        assertProblem(403, "M0313", get("/v1/parties?where=code=abcdef", viewer));
        assertProblem(403, "M0313", get("/v1/instances?where=code=abcdef", viewer));
    }

    @Test
    void shouldNotLetViewersSearchByName() throws Exception
    {
        final String viewer = newToken(Role.VIEWER);
        assertProblem(403, "M0313", get("/v1/users?where=node=11%20name=ada", viewer));
        assertProblem(400, "M0201", get("/v1/users?where=state='seated'name=ada", viewer));
        assertProblem(503, "M0222", get("/v1/users?where=node=11", viewer));
    }

    @Test
    void shouldAcceptASessionOnlyWithItsCookieAndItsHeader() throws Exception
    {
        final HttpHeaders begun = send("POST", "/v1/session", "Authorization", "Bearer " + token).headers();
        final String cookie = begun.firstValue("Set-Cookie").orElseThrow();
        final String session = cookie.split(";")[0];
        final String half = begun.firstValue(CONSOLE).orElseThrow();
        assertTrue(cookie.matches("(?i).*HttpOnly.*SameSite=Strict.*") && !cookie.contains(token), cookie);

        assertEquals(200, send("GET", "/v1/tokens", "Cookie", session, CONSOLE, half).statusCode());
        assertProblem(401, "M0314", send("GET", "/v1/tokens", "Cookie", session));
        assertProblem(401, "M0314", send("GET", "/v1/tokens", "Cookie", session, CONSOLE, "1"));
        assertProblem(401, "M0314", send("GET", "/v1/tokens", CONSOLE, half));
        assertProblem(401, "M0314", send("POST", "/v1/session/end", "Cookie", session));
        assertProblem(401, "M0314", send("POST", "/v1/session", "Cookie", session, CONSOLE, half));
        assertEquals(200, send("POST", "/v1/session/end", "Cookie", session, CONSOLE, half).statusCode());
        assertProblem(401, "M0314", send("GET", "/v1/tokens", "Cookie", session, CONSOLE, half));
        assertTrue(AUDIT.toString().matches("(?s).*accepted[^}]*session/end[^}]*\"via\":\"console\".*"));
    }

    @ParameterizedTest
    @CsvSource({ "Origin, https://muster.example, true", "X-Forwarded-Proto, https, true", "Origin, http://a, false" })
    void shouldMarkTheCookieSecureBehindAProxy(final String header, final String value, final boolean isSecure)
        throws Exception
    {
        assertEquals(isSecure, send("POST", "/v1/session", "Authorization", "Bearer " + token, header, value).headers()
            .firstValue("Set-Cookie").orElseThrow().contains("; Secure"));
    }

    @Test
    void shouldLimitTheStreamsOfEachToken() throws Exception
    {
        final String viewer = newToken(Role.VIEWER);
        final List<HttpResponse<InputStream>> streams = new ArrayList<>();
        for (int i = 0; i <= StreamLimit.STREAMS_PER_TOKEN_MAX; i++)
        {
            streams.add(openStream(viewer));
        }
        streams.add(openStream(token));
        streams.forEach((stream) -> CloseHelper.close(stream.body()));

        assertEquals(List.of(200, 429, 200),
            streams.stream().skip(StreamLimit.STREAMS_PER_TOKEN_MAX - 1).map(HttpResponse::statusCode).toList());
    }

    @Test
    void shouldKeepNoStreamOfAClientThatLeavesDuringItsAuthentication() throws Exception
    {
        final String hasty = newToken(Role.VIEWER);
        for (int i = 0; i < 10 * StreamLimit.STREAMS_PER_TOKEN_MAX; i++)
        {
            try (Socket socket = new Socket("127.0.0.1", server.port()))
            {
                socket.getOutputStream().write(("GET /v1/events HTTP/1.1\r\nHost: a\r\nAuthorization: Bearer " + hasty +
                    "\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
            }
        }
        // A request that takes longer, so that the server has handled those above.
        assertProblem(503, "M0222", get("/v1/nodes"));

        Await.until(30, () -> "a free stream", () ->
        {
            final HttpResponse<InputStream> stream = openStream(hasty);
            CloseHelper.close(stream.body());
            return stream.statusCode() == 200;
        });
    }

    private static HttpResponse<InputStream> openStream(final String other)
    {
        return CLIENT.sendAsync(request("/v1/events").setHeader("Authorization", "Bearer " + other).build(),
            HttpResponse.BodyHandlers.ofInputStream()).join();
    }

    @Test
    void shouldServeTheFilesOfTheConsoleAndNoOthers() throws Exception
    {
        final HttpResponse<String> page = send("GET", "/", "Accept", "text/html");

        assertTrue(page.headers().firstValue("Content-Security-Policy").orElse("").contains("script-src 'self';"));
        assertEquals(200, send("GET", "/uplot/uPlot.iife.min.js", "Accept", "*/*").statusCode());
        for (final String path : List.of("/ConsoleFiles.class", "/../web/app.mjs", "/lib/../app.mjs", "/missing.mjs"))
        {
            assertProblem(404, "M0371", get(path));
        }
        assertProblem(409, "M0372", get("/v1/replay"));
    }

    private static HttpResponse<String> send(final String method, final String path,
        final String... headers) throws Exception
    {
        return CLIENT.send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + path))
            .headers(headers)
            .method(method, HttpRequest.BodyPublishers.noBody()).build(), HttpResponse.BodyHandlers.ofString());
    }

    private static String newToken(final Role role)
    {
        return tokens.create(role.word(), role, "test", System.currentTimeMillis(), Long.MAX_VALUE);
    }

    private static HttpResponse<String> get(final String path, final String other)
        throws IOException, InterruptedException
    {
        return CLIENT.send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + path))
            .header("Authorization", "Bearer " + other).build(), HttpResponse.BodyHandlers.ofString());
    }

    private static HttpResponse<String> post(final String body, final String other)
        throws IOException, InterruptedException
    {
        return post("/v1/operations", body, other);
    }

    private static HttpResponse<String> post(final String path, final String body, final String other)
        throws IOException, InterruptedException
    {
        return CLIENT.send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + path))
            .header("Authorization", "Bearer " + other)
            .header("Idempotency-Key", UUID.randomUUID().toString())
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(body)).build(), HttpResponse.BodyHandlers.ofString());
    }

    private static HttpResponse<String> get(final String path) throws IOException, InterruptedException
    {
        return CLIENT.send(request(path).build(), HttpResponse.BodyHandlers.ofString());
    }

    private static HttpRequest.Builder request(final String path)
    {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + path))
            .header("Authorization", "Bearer " + token);
    }

    private static void assertProblem(final int status, final String code, final HttpResponse<String> response)
        throws IOException
    {
        assertEquals(status, response.statusCode(), response::body);
        final JsonNode problem = new ObjectMapper().readTree(response.body());
        assertEquals(code, problem.path("code").asText(), response::body);
        assertEquals("application/problem+json", response.headers().firstValue("Content-Type").orElse(""));
        assertEquals("no-store", response.headers().firstValue("Cache-Control").orElse(""));
    }
}
