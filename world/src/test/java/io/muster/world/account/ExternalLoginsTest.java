package io.muster.world.account;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSSigner;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.PlainJWT;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.muster.codecs.CredentialKind;
import io.muster.codecs.RefusalCode;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.text.WebUrls;
import io.muster.world.link.Outbox;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

import static io.muster.codecs.RefusalCode.ACCOUNT_BANNED;
import static io.muster.codecs.RefusalCode.CREDENTIAL_MALFORMED;
import static io.muster.codecs.RefusalCode.CREDENTIAL_TAKEN;
import static io.muster.codecs.RefusalCode.GUESSES_TOO_MANY;
import static io.muster.codecs.RefusalCode.ISSUER_AWAY;
import static io.muster.codecs.RefusalCode.NONE;
import static io.muster.codecs.RefusalCode.TOKEN_EXPIRED;
import static io.muster.codecs.RefusalCode.TOKEN_FOREIGN;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Logins by JWT and by Steam, against a stand-in for those services on a loopback address. */
class ExternalLoginsTest
{
    private static final String SECRET = "a shared secret of more than 32 bytes, and even more than 48";
    private static final String STEAM_KEY = "PUBLISHERKEY0123";
    private static final String STEAM_PATH = "/ISteamUserAuth/AuthenticateUserTicket/v1/";
    private static final String TICKET = "14000000AABBCCDDEEFF";
    private static final String STEAM_ID = "76561197960287930";

    private static RSAKey rsa;
    private static ECKey ec;
    private static ECKey otherEc;

    @TempDir
    Path directory;

    /** The body for each path. A number is a status with a redirect to {@code /elsewhere}. */
    private final Map<String, String> pages = new ConcurrentHashMap<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();

    private HttpServer service;
    private String url;
    private AccountFixture world;
    private AccountNode node;

    @BeforeAll
    static void createKeys() throws JOSEException
    {
        rsa = new RSAKeyGenerator(2_048).keyID("rsa").generate();
        ec = new ECKeyGenerator(Curve.P_256).keyID("ec").generate();
        otherEc = new ECKeyGenerator(Curve.P_256).keyID("other").generate();
    }

    @BeforeEach
    void startService() throws IOException
    {
        service = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        service.createContext("/", this::serve);
        service.start();
        url = "http://127.0.0.1:" + service.getAddress().getPort();
        world = new AccountFixture(AccountFixture.sqlite(directory));
    }

    private void serve(final HttpExchange exchange) throws IOException
    {
        requests.add(exchange.getRequestURI().toString());
        final String page = pages.getOrDefault(exchange.getRequestURI().getPath(), "404");
        exchange.getResponseHeaders().add("Location", url + "/elsewhere");
        exchange.getResponseHeaders().add("Connection", "close");
        exchange.sendResponseHeaders(page.matches("\\d+") ? Integer.parseInt(page) : 200, page.length());
        exchange.getResponseBody().write(page.getBytes(StandardCharsets.US_ASCII));
        exchange.close();
    }

    @AfterEach
    void stopService()
    {
        service.stop(0);
        world.close();
    }

    @Test
    void shouldCheckEachClaimOfAStudiosToken() throws Exception
    {
        startWithIssuer("studio", "issuer", url, "secretFile", file(SECRET));
        final long id = expect(NONE, mac(claims())).accountId();
        assertEquals(id, expect(NONE, mac(claims().expirationTime(in(-59)).notBeforeTime(in(60)))).accountId());
        assertEquals(id, node.accounts.operations().find("user 1").join().get(0).id());

        expect(TOKEN_EXPIRED, mac(claims().expirationTime(in(-60))));
        expect(TOKEN_EXPIRED, mac(claims().notBeforeTime(in(61))));
        expect(CREDENTIAL_MALFORMED, mac(claims().expirationTime(null)));
        expect(CREDENTIAL_MALFORMED, mac(claims().subject(null)));
        expect(CREDENTIAL_MALFORMED, mac(claims().subject("a\0")));
        expect(TOKEN_FOREIGN, mac(claims().issuer("another")));
        expect(TOKEN_FOREIGN, mac(claims().issuer(null)));
        expect(TOKEN_FOREIGN, mac(claims().audience("another")));
        expect(TOKEN_FOREIGN, mac(claims().audience((String)null)));
        expect(TOKEN_FOREIGN, mac(claims().audience(List.of("game", "another"))));
        expect(NONE, mac(claims().audience(List.of("game", "another")).claim("azp", "game")));
        assertEquals(1, world.count("accounts"));
    }

    @Test
    void shouldCheckTheSignatureAndItsAlgorithm() throws Exception
    {
        startWithIssuer("studio", "issuer", url, "secretFile", file(SECRET));
        expect(TOKEN_FOREIGN, sign(JWSAlgorithm.HS256, null, new MACSigner(SECRET + "!"), claims()));
        expect(TOKEN_FOREIGN, sign(JWSAlgorithm.HS384, null, new MACSigner(SECRET), claims()));
        expect(TOKEN_FOREIGN, sign(ec, claims()));
        expect(CREDENTIAL_MALFORMED, new PlainJWT(claims().build()).serialize());
        for (final String text : List.of("", "a.b.c", "bnVsbA.e30.AA", "W1tb".repeat(2_000) + ".e30.AA"))
        {
            expect(CREDENTIAL_MALFORMED, text);
        }
    }

    @Test
    void shouldAcceptASecretWithAndWithoutTheByteOrderMarkOfItsFile() throws Exception
    {
        startWithIssuer("studio", "issuer", url, "secretFile", file("\uFEFF" + SECRET + "\r\n"));

        expect(NONE, mac(claims()));
        expect(NONE, sign(JWSAlgorithm.HS256, null, new MACSigner("\uFEFF" + SECRET), claims()));
        expect(TOKEN_FOREIGN, sign(JWSAlgorithm.HS256, null, new MACSigner(SECRET + "\r"), claims()));
    }

    @Test
    void shouldServeOtherLoginsButNeverUseACommentAsASecret() throws Exception
    {
        final String comment = "# The shared secret of our login backend";
        startWithIssuer("studio", "issuer", url, "secretFile", file(comment + "\n" + SECRET));

        assertTrue(node.warnings.toString().contains("is a comment or a header"), node.warnings::toString);
        assertEquals(NONE, node.ask(world.device("phone", "Ada")).code());
        expect(TOKEN_FOREIGN, sign(JWSAlgorithm.HS256, null, new MACSigner(comment), claims()));
        expect(TOKEN_FOREIGN, mac(claims()));
    }

    @Test
    void shouldNotSeparateAudiencesAtSpaces() throws Exception
    {
        startWithIssuer("studio", "issuer", url, "secretFile", file(SECRET), "audience", "web game");

        expect(NONE, mac(claims().audience("web game")));
        expect(TOKEN_FOREIGN, mac(claims().audience("web")));
    }

    @Test
    void shouldSeparateAudiencesAtCommas() throws Exception
    {
        for (final String audience : List.of("web, My Game", "My Game,"))
        {
            startWithIssuer("studio", "issuer", url, "secretFile", file(SECRET), "audience", audience);

            expect(NONE, mac(claims().audience("My Game")));
            expect(TOKEN_FOREIGN, mac(claims().audience("Game")));
        }
    }

    @Test
    void shouldNameAKeyThatFitsNoAlgorithm() throws Exception
    {
        startWithIssuer("studio", "issuer", url, "secretFile", file(SECRET), "algorithms", "HS512");
        assertTrue(node.warnings.toString().contains("does not fit HS512"), node.warnings::toString);

        final String pem = file("-----BEGIN PUBLIC KEY-----\n" +
            Base64.getMimeEncoder().encodeToString(ec.toPublicKey().getEncoded()) + "\n-----END PUBLIC KEY-----\n");
        startWithIssuer("studio", "issuer", url, "publicKeyFile", pem, "algorithms", "ES384,RS256");
        assertTrue(node.warnings.toString().contains("does not fit ES384 or RS256"), node.warnings::toString);
    }

    @Test
    void shouldNeverUseAPublicKeyAsASecret() throws Exception
    {
        for (final JWK key : List.of(rsa, ec))
        {
            final byte[] encoded = (key == rsa ? rsa.toPublicKey() : ec.toPublicKey()).getEncoded();
            startWithIssuer("studio", "issuer", url, "publicKeyFile", file("-----BEGIN PUBLIC KEY-----\n" +
                Base64.getMimeEncoder().encodeToString(encoded) + "\n-----END PUBLIC KEY-----\n"));
            expect(NONE, sign(key, claims()));
            expect(TOKEN_FOREIGN, sign(otherEc, claims()));
            expect(TOKEN_FOREIGN, sign(JWSAlgorithm.HS256, null, new MACSigner(encoded), claims()));
        }
    }

    @Test
    void shouldDiscoverKeysFollowARotationAndLimitItsRequests() throws Exception
    {
        pages.put("/.well-known/openid-configuration", "{\"issuer\":\"" + url + "\",\"jwks_uri\":\"" + url + "/k\"}");
        publish("/k", rsa);
        startWithIssuer("oidc", "issuer", url);
        expect(NONE, sign(rsa, claims()));
        expect(NONE, sign(rsa, claims()));
        assertEquals(List.of("/.well-known/openid-configuration", "/k"), requests);

        // Nimbus fetches again only if the system's clock has advanced since the last time.
        for (final long fetchedMs = System.currentTimeMillis(); System.currentTimeMillis() == fetchedMs;)
        {
            Thread.onSpinWait();
        }
        publish("/k", ec);
        expect(NONE, sign(ec, claims()));
        for (int i = 0; i < 10; i++)
        {
            expect(TOKEN_FOREIGN, sign(i % 2 == 0 ? rsa : otherEc, claims()));
        }
        assertTrue(requests.size() < 10, requests::toString);
        pages.clear();
        expect(NONE, sign(ec, claims()));
    }

    @Test
    void shouldFollowNoRedirectAndNoForeignConfiguration() throws Exception
    {
        publish("/elsewhere", ec);
        pages.put("/k", "302");
        pages.put("/.well-known/openid-configuration", "{\"issuer\":\"x\",\"jwks_uri\":\"" + url + "/elsewhere\"}");
        for (final String jwksUrl : List.of(url + "/k", ""))
        {
            startWithIssuer("oidc", "issuer", url, "jwksUrl", jwksUrl);
            for (int i = 0; i < 4; i++)
            {
                expect(ISSUER_AWAY, sign(ec, claims()));
            }
            assertEquals(1, node.warnings.size());
            assertEquals(NONE, node.ask(world.device("phone", "")).code());
        }
        assertFalse(requests.contains("/elsewhere"));
    }

    @Test
    void shouldKeepTheUsersOfGoogleAndAppleApart() throws Exception
    {
        publish("/k", rsa, ec);
        node = world.start("issuers", "google, apple", "issuer.google.audience", "web,game", "issuer.google.jwksUrl",
            url + "/k", "issuer.apple.audience", "game", "issuer.apple.jwksUrl", url + "/k");
        final AccountNode.Answer google = expect(NONE, sign(rsa, claims().issuer("https://accounts.google.com")));
        assertEquals(google.accountId(), expect(NONE, sign(rsa, claims().issuer("accounts.google.com"))).accountId());
        final JWTClaimsSet.Builder apple = claims().issuer("https://appleid.apple.com");
        assertTrue(expect(NONE, sign(rsa, apple)).isCreated());
        expect(TOKEN_FOREIGN, sign(ec, apple));

        assertEquals(CREDENTIAL_TAKEN, node.ask(world.link(google, CredentialKind.JWT, "", sign(rsa, apple))).code());
        node.ask(world.link(google, CredentialKind.JWT, "", sign(rsa, apple.subject("user 2"))));
        assertEquals(google.accountId(), expect(NONE, sign(rsa, apple)).accountId());
    }

    @Test
    void shouldNotStartWithUnsafeSettings() throws IOException
    {
        final String secret = file(SECRET);
        for (final String[] values : new String[][] {
            {"issuer", url, "audience", ""},
            {"issuer", url, "algorithms", "none"},
            {"issuer", url, "algorithms", "RS256,HS256"},
            {"issuer", url, "jwksUrl", url, "secretFile", secret},
            {"issuer", "studio"},
            {"secretFile", secret}})
        {
            assertEquals(ErrorCode.SETTINGS_CONTRADICT,
                assertThrows(CodedException.class, () -> startWithIssuer("studio", values)).error());
        }
        final String tooShort = file("too short");
        for (final String setting : List.of("secretFile", "publicKeyFile"))
        {
            assertEquals(ErrorCode.ISSUER_KEY_UNUSABLE, assertThrows(CodedException.class,
                () -> startWithIssuer("studio", "issuer", url, setting, tooShort)).error());
        }
        assertFalse(WebUrls.secureFaultOf("http://issuer.invalid/keys").isEmpty());
        assertFalse(WebUrls.secureFaultOf("http://127.0.0.1.invalid/keys").isEmpty());
    }

    @Test
    void shouldAskSteamWithTheIdentityOfTheGame() throws IOException
    {
        node = world.start();
        expectSteam(TOKEN_FOREIGN, TICKET);
        startWithSteam();
        expectSteam(CREDENTIAL_MALFORMED, TICKET + "&identity=other");
        pages.put(STEAM_PATH, steamUser(false));
        final long id = expectSteam(NONE, TICKET).accountId();
        assertEquals(List.of(STEAM_PATH + "?key=" + STEAM_KEY + "&appid=480&identity=my+game&ticket=" + TICKET),
            requests);
        assertEquals(id, node.accounts.operations().find(STEAM_ID).join().get(0).id());

        pages.put(STEAM_PATH, steamUser(true));
        expectSteam(ACCOUNT_BANNED, TICKET);
        pages.put(STEAM_PATH, "{\"response\":{\"error\":{\"errorcode\":101,\"errordesc\":\"Invalid ticket\"}}}");
        expectSteam(TOKEN_FOREIGN, TICKET);
        expectSteam(GUESSES_TOO_MANY, TICKET);
    }

    @Test
    void shouldJudgeATicketThatSteamAcceptsAgainByItsFirstUse() throws IOException
    {
        startWithSteam();
        pages.put(STEAM_PATH, steamUser(false));
        assertFalse(expectSteam(NONE, TICKET + "aa").isStale());
        world.nowMs.addAndGet(Proof.RECENT_MS + 1);
        assertTrue(expectSteam(NONE, TICKET + "aa").isStale());
        final AccountNode.Answer fresh = expectSteam(NONE, TICKET + "bb");
        assertFalse(fresh.isStale());

        assertEquals(NONE, node.ask(world.logOutEverywhere(fresh)).code());

        world.nowMs.incrementAndGet();
        assertFalse(expectSteam(NONE, TICKET + "cc").isStale());
        List.of("aa", "AA", "bb").forEach((it) -> expectSteam(TOKEN_EXPIRED, TICKET + it));
    }

    @Test
    void shouldAskSteamOnceForALoginAndItsRepeatsAndLogTheReasonOfARefusal() throws IOException
    {
        startWithSteam();
        pages.put(STEAM_PATH, steamUser(false));
        final Outbox.Encoding login = world.login(CredentialKind.STEAM, true, "", "", TICKET);
        final long id = node.ask(login).accountId();
        pages.put(STEAM_PATH, "{\"response\":{\"error\":{\"errorcode\":101,\"errordesc\":\"Invalid ticket\"}}}");

        assertEquals(id, node.ask(login).accountId());
        expectSteam(TOKEN_FOREIGN, TICKET);

        assertEquals(List.of("a ticket of Steam was refused with TOKEN_FOREIGN: Steam replies with the error 101 " +
            "Invalid ticket"), node.warnings);
    }

    @Test
    void shouldLogWhyATokenIsRefusedAndAcceptTheTypesOfTheSettings() throws Exception
    {
        startWithIssuer("studio", "issuer", url, "secretFile", file(SECRET));
        final SignedJWT access = new SignedJWT(
            new JWSHeader.Builder(JWSAlgorithm.HS256).type(new JOSEObjectType("at+jwt")).build(), claims().build());
        access.sign(new MACSigner(SECRET));

        expect(TOKEN_FOREIGN, access.serialize());
        expect(TOKEN_FOREIGN, mac(claims().audience("unlogged")));
        world.nowMs.addAndGet(10_000);
        expect(TOKEN_FOREIGN, mac(claims().audience("other\ngame")));

        assertEquals(List.of("types lacks its type at+jwt", "audience does not cover its audience [other?game]"),
            node.warnings.stream().map((line) -> line.replaceFirst(".*accounts.issuer.studio.", "")).toList());
        startWithIssuer("studio", "issuer", url, "secretFile", file(SECRET), "types", "JWT, at+jwt");
        expect(NONE, access.serialize());
    }

    @Test
    void shouldReportAnOutageOfSteamWithoutTheKey() throws IOException
    {
        startWithSteam();
        for (final String failure : List.of("403", "404", "302", "not JSON " + STEAM_KEY, "{}"))
        {
            pages.put(STEAM_PATH, failure);
            expectSteam(ISSUER_AWAY, TICKET);
            pages.put(STEAM_PATH, steamUser(false));
            expectSteam(NONE, TICKET);
        }
        assertEquals(10, node.warnings.size());
        assertTrue(node.warnings.get(0).matches("M0521.*Steam: HTTP status 403"), node.warnings::toString);
        assertFalse(node.warnings.toString().contains(STEAM_KEY) || node.warnings.toString().contains(TICKET));
    }

    private void startWithIssuer(final String name, final String... values)
    {
        final List<String> all = new ArrayList<>(List.of("issuers", name, "issuer." + name + ".audience", "game"));
        for (int i = 0; i < values.length; i++)
        {
            all.add(i % 2 == 0 ? "issuer." + name + "." + values[i] : values[i]);
        }
        node = world.start(all.toArray(String[]::new));
    }

    private void startWithSteam() throws IOException
    {
        node = world.start("steam.appId", "480", "steam.identity", "my game", "steam.keyFile", file(STEAM_KEY + "\n"),
            "steam.url", url, "networkFailuresMax", "1");
    }

    private static String steamUser(final boolean isBanned)
    {
        return "{\"response\":{\"params\":{\"result\":\"OK\",\"steamid\":\"" + STEAM_ID +
            "\",\"ownersteamid\":\"1\",\"vacbanned\":false,\"publisherbanned\":" + isBanned + "}}}";
    }

    private String file(final String contents) throws IOException
    {
        return Files.writeString(Files.createTempFile(directory, "key", "",
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))), contents).toString();
    }

    private void publish(final String path, final JWK... keys)
    {
        pages.put(path, new JWKSet(List.of(keys)).toString());
    }

    private JWTClaimsSet.Builder claims()
    {
        return new JWTClaimsSet.Builder().issuer(url).audience("game").subject("user 1").expirationTime(in(300));
    }

    private Date in(final long seconds)
    {
        return new Date(world.nowMs.get() + TimeUnit.SECONDS.toMillis(seconds));
    }

    private static String mac(final JWTClaimsSet.Builder claims) throws JOSEException
    {
        return sign(JWSAlgorithm.HS256, null, new MACSigner(SECRET), claims);
    }

    private static String sign(final JWK key, final JWTClaimsSet.Builder claims) throws JOSEException
    {
        return key instanceof RSAKey ? sign(JWSAlgorithm.RS256, key.getKeyID(), new RSASSASigner(rsa), claims) :
            sign(JWSAlgorithm.ES256, key.getKeyID(), new ECDSASigner(key.toECKey()), claims);
    }

    private static String sign(
        final JWSAlgorithm algorithm, final String keyId, final JWSSigner signer, final JWTClaimsSet.Builder claims)
        throws JOSEException
    {
        final SignedJWT token = new SignedJWT(new JWSHeader.Builder(algorithm).keyID(keyId).build(), claims.build());
        token.sign(signer);
        return token.serialize();
    }

    private AccountNode.Answer expect(final RefusalCode code, final String token)
    {
        return expect(code, CredentialKind.JWT, token);
    }

    private AccountNode.Answer expectSteam(final RefusalCode code, final String ticket)
    {
        return expect(code, CredentialKind.STEAM, ticket);
    }

    private AccountNode.Answer expect(final RefusalCode code, final CredentialKind kind, final String secret)
    {
        final AccountNode.Answer answer = node.ask(world.login(kind, true, "", "", secret));
        assertEquals(code, answer.code(), node.warnings::toString);
        return answer;
    }
}
