package io.muster.world.account;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import io.muster.codecs.RefusalCode;
import io.muster.node.Await;
import io.muster.node.error.CodedException;
import io.muster.world.link.Outbox;
import jakarta.mail.internet.MimeMessage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Base64;
import java.util.List;
import java.util.Scanner;
import java.util.stream.Stream;

import static io.muster.codecs.CredentialKind.EMAIL;
import static io.muster.codecs.RefusalCode.MAIL_CODE_WRONG;
import static io.muster.codecs.RefusalCode.MAIL_SENT;
import static io.muster.codecs.RefusalCode.NONE;
import static io.muster.world.account.AccountFixture.PASSWORD;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Mailed codes, through a server of SMTP with TLS on a loopback address. */
class MailTest
{
    private static final String ADA = "ada@example.org";
    private static final String NEW_PASSWORD = "another long password";

    private static Path certificate;

    @TempDir
    private Path directory;

    private GreenMail server;
    private AccountFixture world;
    private AccountNode node;

    @BeforeAll
    static void createCertificate(@TempDir final Path folder) throws Exception
    {
        final Path store = folder.resolve("mail.p12");
        assertEquals(0, new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
            "-genkeypair", "-alias", "mail", "-keyalg", "EC", "-dname", "CN=mail", "-ext", "san=ip:127.0.0.1",
            "-keystore", store.toString(), "-storepass", "changeit").start().waitFor());
        System.setProperty("greenmail.tls.keystore.file", store.toString());
        certificate = Files.writeString(folder.resolve("mail.pem"), "-----BEGIN CERTIFICATE-----\n" +
            Base64.getMimeEncoder().encodeToString(KeyStore.getInstance(store.toFile(), "changeit".toCharArray())
            .getCertificate("mail").getEncoded()) + "\n-----END CERTIFICATE-----\n");
    }

    @BeforeEach
    void startServer()
    {
        server = new GreenMail(Stream.of("smtps", "smtp").map((it) -> new ServerSetup(0, "127.0.0.1", it).dynamicPort())
            .map((setup) -> setup.startTlsEnabled(false))
            .peek((setup) -> setup.setServerStartupTimeout(60_000)).toArray(ServerSetup[]::new));
        server.start();
        server.setUser("game@example.com", "game@example.com", "secret");
        world = new AccountFixture(AccountFixture.sqlite(directory));
    }

    @AfterEach
    void stop()
    {
        world.close();
        server.stop();
    }

    @Test
    void shouldMailTheStudiosTextOnceForARepeatedCall() throws Exception
    {
        start("mail.verifyFile", file("\uFEFFSubject: Bestätigung\r\n\r\nCode: {code} für {minutes} Minuten\r\n"));
        final AccountNode.Answer ada = expect(NONE, world.login(EMAIL, true, "Ada", "ada@bücher.example", PASSWORD));
        final Outbox.Encoding ask = world.verify(ada, null);

        expect(NONE, ask);
        expect(NONE, ask);
        expect(NONE, world.verify(ada, codeOf(mail(1))));
        expect(NONE, world.verify(ada, null));

        assertEquals(List.of("Bestätigung", "Tavern <no-reply@example.com>", "ada@xn--bcher-kva.example"),
            List.of(mail(1).getSubject(), mail(1).getHeader("From", ""), mail(1).getHeader("To", "")));
        assertTrue(mail(1).getContent().toString().contains("für 30 Minuten"));
        assertEquals(1, world.count("account_codes"));
    }

    @Test
    void shouldSendHtmlAsHtml() throws Exception
    {
        start("mail.verifyFile", file("<!DOCTYPE html>\n<title>For {minutes} minutes</title>\n<p>{code}</p>"));
        expect(NONE, world.verify(expect(NONE, world.login(EMAIL, true, "Ada", ADA, PASSWORD)), null));

        assertEquals("For 30 minutes", mail(1).getSubject());
        assertTrue(mail(1).isMimeType("text/html"));
    }

    @Test
    void shouldReplyAlikeForAnyAddressAndLimitTheMailsOfAnAccount() throws Exception
    {
        start();
        final AccountNode.Answer ada = expect(NONE, world.login(EMAIL, true, "Ada", ADA, PASSWORD));

        for (int i = 0; i < MailedCodes.HOURLY_MAX + 2; i++)
        {
            assertEquals(expect(MAIL_SENT, world.forgot("nobody@example.org")), node.ask(world.forgot(ADA)));
        }

        assertEquals(
            world.nowMs.get() + 3_600_000, expect(RefusalCode.MAILS_TOO_MANY, world.verify(ada, null)).untilMs());
        assertEquals(MailedCodes.HOURLY_MAX, world.count("account_codes"));
        assertEquals(expect(MAIL_CODE_WRONG, world.reset("nobody@example.org", codeOf(mail(1)), NEW_PASSWORD)),
            node.ask(world.reset(ADA, "BBBBB-BBBBB", NEW_PASSWORD)));
    }

    @Test
    void shouldLimitTheMailsAndTheWrongCodesOfANetwork()
    {
        start("networkMailsMax", "2", "networkFailuresMax", "1");
        world.network = 0x0A00_0001L;

        List.of("a", "b").forEach((name) -> expect(MAIL_SENT, world.forgot(name + "@example.org")));
        expect(RefusalCode.MAILS_TOO_MANY, world.forgot("c@example.org"));
        expect(MAIL_CODE_WRONG, world.reset(ADA, "1", NEW_PASSWORD));
        expect(RefusalCode.GUESSES_TOO_MANY, world.reset(ADA, "2", NEW_PASSWORD));
    }

    @Test
    void shouldEndACodeWithItsTimeAndWithANewPassword() throws Exception
    {
        start();
        final AccountNode.Answer ada = expect(NONE, world.login(EMAIL, true, "Ada", ADA, PASSWORD));
        expect(MAIL_SENT, world.forgot(ADA));
        final String first = codeOf(mail(1));
        world.nowMs.addAndGet(1_800_000);
        expect(MAIL_CODE_WRONG, world.reset(ADA, first, NEW_PASSWORD));

        expect(MAIL_SENT, world.forgot(ADA));
        final String second = codeOf(mail(2));
        expect(NONE, world.changePassword(ada, PASSWORD, NEW_PASSWORD));

        expect(MAIL_CODE_WRONG, world.reset(ADA, second, PASSWORD));
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "a,b@example.org", "a>b@example.org", "\"a\"@example.org", "a@example.org,b", "a%b@c.org",
        "a@stra\u00dfe.example", "a@\uff45xample.org", "a@example\u3002org" })
    void shouldMailToNoAddressThatMeansMoreInAHeader(final String address)
    {
        start();

        expect(
            RefusalCode.EMAIL_NONE, world.verify(expect(NONE, world.login(EMAIL, true, "", address, PASSWORD)), null));
        expect(RefusalCode.CREDENTIAL_MALFORMED, world.forgot("a@example.org\r\nBcc: b"));
    }

    @Test
    void shouldKeepAMailWhileThePasswordIsWrong() throws Exception
    {
        final String password = file("wrong");
        start("mail.passwordFile", password);
        expect(NONE, world.verify(expect(NONE, world.login(EMAIL, true, "Ada", ADA, PASSWORD)), null));
        Await.until(60, () -> "a warning", () -> !node.warnings.isEmpty());
        assertTrue(node.warnings.get(0).matches("M0523.*AuthenticationFailed.*"), node.warnings::toString);

        Files.writeString(Path.of(password), "secret");

        assertEquals(ADA, mail(1).getHeader("To", ""));
    }

    @ParameterizedTest
    @CsvSource({ "smtps, 127.0.0.1, false", "smtps, localhost, true", "smtp, 127.0.0.1, true" })
    void shouldSendNothingWithoutTlsToTheRightServer(final String scheme, final String host, final boolean trusts)
    {
        final int port = (scheme.equals("smtp") ? server.getSmtp() : server.getSmtps()).getPort();
        start("mail.url", scheme + "://game@example.com@" + host + ":" + port,
            "mail.trustFile", trusts ? certificate.toString() : "");

        expect(NONE, world.verify(expect(NONE, world.login(EMAIL, true, "Ada", ADA, PASSWORD)), null));

        Await.until(60, () -> "a warning", () -> !node.warnings.isEmpty());
        assertTrue(node.warnings.get(0).matches("M0523.*(certif|STARTTLS|No name).*"), node.warnings::toString);
        assertEquals(0, server.getReceivedMessages().length);
    }

    @Test
    void shouldDropAMailThatTheServerRefusesAfterItsText() throws Exception
    {
        try (ServerSocket relay = new ServerSocket(0, 1, InetAddress.getLoopbackAddress()))
        {
            node = world.start("mail.url", "smtp://127.0.0.1:" + relay.getLocalPort(), "mail.from", ADA);
            expect(NONE, world.verify(expect(NONE, world.login(EMAIL, true, "", ADA, PASSWORD)), null));

            try (Socket socket = relay.accept(); Scanner lines = new Scanner(socket.getInputStream()))
            {
                final PrintStream replies = new PrintStream(socket.getOutputStream(), true);
                for (final String reply : List.of("220 ok", "250 ok", "250 ok", "250 ok", "354 ok"))
                {
                    replies.print(reply + "\r\n");
                    lines.nextLine();
                }
                lines.findWithinHorizon("\r\n\\.\r\n", 0);
                replies.print("554 5.7.1 spam\r\n250 reset\r\n221 bye\r\n");
                Await.until(60, () -> "a warning", () -> !node.warnings.isEmpty());
            }
        }

        assertTrue(node.warnings.get(0).matches("the mail server has refused.*554.*"), node.warnings::toString);
    }

    @Test
    void shouldRefuseWithoutAServer()
    {
        node = world.start();
        expect(RefusalCode.MAIL_UNAVAILABLE, world.forgot(ADA));
        expect(RefusalCode.MAIL_UNAVAILABLE, world.reset(ADA, "BBBBB-BBBBB", NEW_PASSWORD));

        assertFalse(assertThrows(CodedException.class, () -> world.start("mail.url", "smtp://ada:hunter2@example.org"))
            .report().contains("hunter2"));
    }

    private void start(final String... settings)
    {
        node = world.start(Stream.concat(Stream.of(
            "mail.url", "smtps://game%40example.com@127.0.0.1:" + server.getSmtps().getPort(),
            "mail.passwordFile", file("secret"), "mail.trustFile", certificate.toString(),
            "mail.from", "Tavern <no-reply@example.com>"), Stream.of(settings)).toArray(String[]::new));
    }

    private String file(final String text)
    {
        return assertDoesNotThrow(() -> Files.writeString(Files.createTempFile(directory, "mail", ""), text))
            .toString();
    }

    private MimeMessage mail(final int number)
    {
        Await.until(60, () -> "mail " + number + node.warnings, () -> server.getReceivedMessages().length >= number);
        return server.getReceivedMessages()[number - 1];
    }

    private static String codeOf(final MimeMessage mail) throws Exception
    {
        return mail.getContent().toString().replaceFirst("(?s).*([A-Z0-9]{5}-[A-Z0-9]{5}).*", "$1");
    }

    private AccountNode.Answer expect(final RefusalCode code, final Outbox.Encoding request)
    {
        final AccountNode.Answer answer = node.ask(request);
        assertEquals(code, answer.code(), node.warnings::toString);
        return answer;
    }
}
