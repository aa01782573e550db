package io.muster.admin;

import io.muster.admin.access.Role;
import io.muster.admin.access.TokenFile;
import io.muster.node.Await;
import io.muster.node.settings.Settings;
import io.muster.node.tls.PemFile;
import io.muster.operations.local.PortBlock;
import org.agrona.concurrent.SystemNanoClock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** The admin process while its certificate is renewed. */
@Tag("packages")
class AdminCertificateIT
{
    @Test
    void shouldUseARenewedCertificateAndExportItsExpiry(@TempDir final Path folder) throws Exception
    {
        final PemCertificate used = PemCertificate.create(folder);
        final PemCertificate renewed = PemCertificate.create(Files.createDirectory(folder.resolve("renewed")));
        final Path tokens = folder.resolve("tokens");
        final String token = new TokenFile(tokens).create("scraper", Role.VIEWER, "test", 0, Long.MAX_VALUE);
        final HttpClient client = HttpClient.newBuilder().sslContext(PemFile.trusting("test", renewed.cert())).build();
        final long expiryS = PemFile.read(renewed.cert()).certificates().get(0).getNotAfter().getTime() / 1_000;
        try (PortBlock ports = PortBlock.claim();
            AdminServer server = AdminServer.start(AdminSettings.of(Settings.of(null, Map.of(
                "admin.port", "0", "admin.tokensFile", tokens.toString(),
                "master.members", "0=127.0.0.1:" + ports.port(0),
                "admin.tlsCertFile", used.cert().toString(),
                "admin.tlsKeyFile", used.key().toString()))), System.out, SystemNanoClock.INSTANCE))
        {
            final URI page = URI.create("https://127.0.0.1:" + server.port() + "/metrics");
            final HttpRequest request = HttpRequest.newBuilder(page).header("Authorization", "Bearer " + token).build();
            assertTrue(scrape(client, request).contains("SSLHandshakeException"));

            Files.writeString(used.cert(), Files.readString(renewed.cert()));
            Files.writeString(used.key(), Files.readString(renewed.key()));

            Await.until(60, () -> scrape(client, request), () ->
            {
                Await.delay(200);
                return scrape(client, request).contains("\nmuster_certificate_expiry_timestamp_seconds " + expiryS);
            });
        }
    }

    private static String scrape(final HttpClient client, final HttpRequest request)
    {
        return client.sendAsync(request, HttpResponse.BodyHandlers.ofString())
            .thenApply(HttpResponse::body).exceptionally(Throwable::toString).join();
    }
}
