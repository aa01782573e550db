package io.muster.node.tls;

import io.muster.node.alert.AlertKind;
import io.muster.node.alert.NodeAlerts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class CertificateDatesTest
{
    @Test
    void shouldWarnAtTheStartAtEachChangeAndDaily(@TempDir final Path folder) throws Exception
    {
        final SelfSignedCertificate old = SelfSignedCertificate.create(at("02-01T00"), at("04-01T00"));
        final Path file = Files.writeString(folder.resolve("both.pem"),
            pem("CERTIFICATE", old.certificate().getEncoded()) + pem("PRIVATE KEY", old.key().getEncoded()));
        final List<String> warnings = new ArrayList<>();

        try (CertificateWatcher<Object> watcher = new CertificateWatcher<>(file, file, (keys) -> keys, warnings::add))
        {
            Stream.of("01-31T00", "03-17T00", "03-19T00", "03-19T23", "03-20T01").map(CertificateDatesTest::at)
                .forEach(watcher::checkDates);
        }

        assertEquals(Stream.of("has expired at 2020-04", "is not valid before 2020-02", "expires soon, at 2020-04",
            "expires soon, at 2020-04")
            .map((it) -> "M0933 " + file + ": the certificate of CN=muster " + it + "-01T00:00:00Z").toList(),
            warnings);
    }

    @Test
    void shouldAcceptAShortLifeOnlyIfThisProcessRenewsTheCertificate() throws Exception
    {
        final X509Certificate brief = SelfSignedCertificate.create(at("02-01T00"), at("02-09T00")).certificate();
        final Path file = Path.of("cert.pem");

        assertTrue(CertificateDates.warningOf(file, brief, at("02-02T00"), false).isPresent());
        assertTrue(CertificateDates.warningOf(file, brief, at("02-06T23"), true).isEmpty());
        assertTrue(CertificateDates.warningOf(file, brief, at("02-07T01"), true).isPresent());
    }

    @Test
    void shouldAwaitTheFirstCertificateInsteadOfWarningOfThePlaceholder(@TempDir final Path folder) throws Exception
    {
        final SelfSignedCertificate own = SelfSignedCertificate.create(at("02-01T00"), at("02-01T01"));
        final Path file = Files.writeString(folder.resolve("both.pem"),
            pem("CERTIFICATE", own.certificate().getEncoded()) + pem("PRIVATE KEY", own.key().getEncoded()));
        final List<String> log = new ArrayList<>();
        final NodeAlerts alerts = new NodeAlerts();

        try (CertificateWatcher<Object> watcher = new CertificateWatcher<>(file, file, (keys) -> keys, log::add, true))
        {
            watcher.reportTo(alerts);
            assertEquals("the first one is awaited from the authority", watcher.validity());
        }

        assertEquals(Optional.empty(), alerts.text(AlertKind.CERTIFICATE));
        assertEquals(List.of(), log);
    }

    private static Instant at(final String hour)
    {
        return Instant.parse("2020-" + hour + ":00:00Z");
    }

    private static String pem(final String kind, final byte[] bytes)
    {
        return "-----BEGIN " + kind + "-----\n" + Base64.getEncoder().encodeToString(bytes) +
            "\n-----END " + kind + "-----\n";
    }
}
