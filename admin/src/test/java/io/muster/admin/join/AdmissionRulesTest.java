package io.muster.admin.join;

import com.fasterxml.jackson.databind.node.ArrayNode;
import io.muster.admin.join.JoinTokens.IssuedToken;
import io.muster.node.disk.DurableFiles;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.status.AccessToken;
import io.muster.node.tls.SelfSignedCertificate;
import io.muster.operations.join.JoinToken;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import static io.muster.node.text.PlainJson.JSON;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class AdmissionRulesTest
{
    private static final long EXPIRES_NS = 1_000;

    private final String secret = AccessToken.random().value();
    private final IssuedToken issued = newToken();

    @TempDir
    private Path folder;

    private static IssuedToken newToken()
    {
        return new IssuedToken(JoinToken.random("127.0.0.1:1"), "us", null, EXPIRES_NS);
    }

    private static void assertRefused(final ErrorCode error, final String part, final Executable step)
    {
        final CodedException refusal = assertThrows(CodedException.class, step);
        assertEquals(error, refusal.error());
        assertTrue(refusal.getMessage().contains(part), refusal::getMessage);
    }

    @Test
    void shouldGiveATokenToOneMachineUntilItExpires()
    {
        assertEquals(101, issued.use("first", 0, () -> 101));
        assertEquals(101, issued.use("first", EXPIRES_NS - 1, () -> 102));

        assertRefused(ErrorCode.JOIN_TOKEN_SPENT, "front-101 has used", () -> issued.use("second", 1, () -> 102));
        assertRefused(ErrorCode.JOIN_TOKEN_SPENT, "expired", () -> issued.use("first", EXPIRES_NS, () -> 102));
        assertRefused(ErrorCode.JOIN_TOKEN_SPENT, "expired", () -> newToken().use("first", EXPIRES_NS, () -> 102));
    }

    @Test
    void shouldLeaveATokenUnusedAfterARefusal()
    {
        assertRefused(ErrorCode.NOBODY_LEADS, "", () -> issued.use("first", 0, () ->
        {
            throw ErrorCode.NOBODY_LEADS.exception("no master leads");
        }));

        assertEquals(102, issued.use("second", 0, () -> 102));
    }

    @Test
    void shouldForgetTheOldestTokenAtTheLimit()
    {
        final JoinTokens tokens = new JoinTokens();
        final List<IssuedToken> all = Stream.iterate(0, (i) -> i + 1).limit(JoinTokens.TOKENS_MAX + 1)
            .map((i) -> new IssuedToken(new JoinToken("" + i, secret, ""), "us", null, 0)).toList();

        all.forEach(tokens::add);

        assertTrue(tokens.find("0").isEmpty() && tokens.find("1").isPresent());
    }

    private String file(final String name, final String text) throws IOException
    {
        DurableFiles.writeSecret(folder.resolve(name), text);

        return folder.resolve(name).toString();
    }

    @Test
    void shouldRefuseAClusterThatLacksEncryptionOrASecret() throws IOException
    {
        final String plain = file("plain", secret);
        final String sending = file("sending", secret + "\nencryption = send\n");

        assertRefused(ErrorCode.JOIN_REFUSED, "not encrypted",
            () -> new JoinSecrets(sending, plain, plain, "", "").read(""));
        assertRefused(ErrorCode.JOIN_REFUSED, "session.keyFile",
            () -> new JoinSecrets(sending, "", plain, "", "").read(""));
    }

    @Test
    void shouldGiveTheCertificateOnlyToAMachineThatItNames() throws Exception
    {
        final byte[] der = SelfSignedCertificate.create(Instant.EPOCH, Instant.now()).certificate().getEncoded();
        final String pem = file("cert", "-----BEGIN CERTIFICATE-----\n" + Base64.getEncoder().encodeToString(der) +
            "\n-----END CERTIFICATE-----\n");
        final String key = secret + "\nencryption = require\n";
        final JoinSecrets secrets = new JoinSecrets(file("key", key), file("a", secret), file("b", secret), pem, pem);

        assertEquals(Set.of("node.clusterKeyFile", "node.statusTokenFile", "session.keyFile"),
            secrets.read("us.muster").keySet());
        assertEquals(key, secrets.read("").get("node.clusterKeyFile"));
        assertTrue(secrets.read("MUSTER").containsKey("session.tlsKeyFile"));
    }

    @Test
    void shouldShareRulesButNothingOfTheMachine()
    {
        final ArrayNode page = JSON.createArrayNode();
        Stream.of("session.chatRate", "node.mtu", "link.newLeaderTimeout", "node.id", "session.host", "game.jars",
            "session.plainAllowed", "session.trustedProxies", "game.spoolDir", "session.playerWebSocketUrl",
            "game.region", "master.grace", "session.tlsKeyFile")
            .forEach((name) -> page.addObject().put("name", name).put("value", "1").put("source", "a.conf:1"));
        page.addObject().put("name", "session.playRate").put("value", "200").put("source", "default");
        page.addObject().put("name", "capture.dir").put("value", "").put("source", "a.conf:1");

        assertEquals(Map.of("session.chatRate", "1", "node.mtu", "1", "link.newLeaderTimeout", "1"),
            SharedSettings.of(page));
    }
}
