package io.muster.server.acme;

import io.muster.node.tls.PemFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class CertificateRenewalTest
{
    private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");

    private final FakeAuthority authority = new FakeAuthority();

    @TempDir
    private Path data;
    private Instant now = START;
    private List<String> domains = List.of("a.example");
    private String directory = "https://127.0.0.1/dir";

    @ParameterizedTest
    @ValueSource(longs = { 3, 6 * 24, 90 * 24 })
    void shouldRenewWhenAThirdOfTheLifeIsLeftAndNotAtARestart(final long lifeHours) throws IOException
    {
        authority.life = Duration.ofHours(lifeHours);
        startAt(0);
        final String first = stored();

        assertTrue(startAt(lifeHours * 40 - 1).hasValidCertificate());
        assertEquals(first, stored());
        assertNull(startAt(lifeHours * 40).problem());

        assertEquals(List.of(0L, lifeHours * 40), authority.orderMinutes);
        assertNotEquals(first, stored());
        assertEquals(1, authority.accounts.size());
        for (final String file : List.of("acme/account.pem", "acme/certificate.pem"))
        {
            assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(data.resolve(file))));
        }
    }

    @Test
    void shouldDoubleItsWaitUpToSixHoursAcrossRestarts()
    {
        authority.refusal = new Authority.OrderException("no\r\naddress", Instant.MIN);
        final List<Long> expected = List.of(0L, 1L, 3L, 7L, 15L, 31L, 63L, 127L, 255L, 511L, 871L);

        for (final long minute : expected)
        {
            startAt(Math.max(0, minute - 1));
            startAt(minute);
        }

        assertEquals(expected, authority.orderMinutes);
        assertEquals("no certificate for a.example from https://127.0.0.1/dir: no address; the next attempt is at " +
            "2030-01-01T20:31:00Z", startAt(872).problem());
    }

    @Test
    void shouldKeepItsCertificateAndHonourRetryAfter() throws IOException
    {
        authority.life = Duration.ofMinutes(300);
        startAt(0);
        final String first = stored();
        authority.refusal = new Authority.OrderException("too many", START.plus(Duration.ofMinutes(250)));

        startAt(200);
        authority.refusal = null;

        assertTrue(startAt(249).problem().startsWith("no renewal for a.example"));
        assertEquals(first, stored());
        assertNull(startAt(250).problem());
        assertEquals(List.of(0L, 200L, 250L), authority.orderMinutes);
    }

    @Test
    void shouldWaitAfterACrashDuringAnOrder()
    {
        authority.life = null;
        assertThrows(NullPointerException.class, () -> startAt(0));

        assertTrue(startAt(0).problem().contains("has stopped during an order"));
    }

    @Test
    void shouldOrderAtOnceForOtherNamesOrAnotherAuthority() throws IOException, GeneralSecurityException
    {
        startAt(0);
        final String first = stored();
        domains = List.of("a.example", "b.example");
        authority.refusal = new Authority.OrderException("too many", Instant.MAX);
        startAt(1);
        new KeyFiles(settings()).ensureCertificate(now);
        assertEquals(first, stored());

        authority.refusal = null;
        directory = "https://127.0.0.1/other";
        startAt(2);
        domains = List.of("b.example", "a.example");
        startAt(3);
        directory = "https://127.0.0.1/dir";
        startAt(4);

        assertEquals(List.of(0L, 1L, 2L, 4L), authority.orderMinutes);
    }

    @Test
    void shouldRenewEarlyIfTheAuthoritySuggestsThat()
    {
        final CertificateRenewal renewal = startAt(0);
        authority.suggestion = START.plus(Duration.ofMinutes(100));

        List.of(10, 99, 100, 101).forEach((minute) -> checkAt(renewal, minute));

        assertEquals(List.of(0L, 100L), authority.orderMinutes);
    }

    @Test
    void shouldNotOrderInALoopWhileItsClockIsAhead()
    {
        authority.behind = Duration.ofDays(100);
        final CertificateRenewal renewal = startAt(0);
        checkAt(renewal, 1_000);
        assertTrue(renewal.problem().contains("check the clock"));

        authority.behind = Duration.ZERO;
        checkAt(renewal, -144_000);

        assertNull(renewal.problem());
        assertEquals(List.of(0L, -144_000L), authority.orderMinutes);
    }

    @Test
    void shouldReplaceDamagedAndDeletedFiles() throws IOException, GeneralSecurityException
    {
        startAt(0);
        Files.writeString(settings().certificateFile(), stored().substring(0, stored().length() - 40));
        Files.writeString(data.resolve("acme/account.pem"), "");
        Files.writeString(data.resolve("acme/retry.txt"), settings().order() + " on port 80\nx");

        new KeyFiles(settings()).ensureCertificate(now);
        assertTrue(PemFile.read(settings().certificateFile()).certificates().get(0).getNotAfter().toInstant()
            .isBefore(now));
        final CertificateRenewal renewal = startAt(1);
        Files.delete(settings().certificateFile());
        checkAt(renewal, 2);

        assertEquals(List.of(0L, 1L, 2L), authority.orderMinutes);
        assertTrue(startAt(3).hasValidCertificate());
    }

    @Test
    void shouldOrderNothingThatItCannotStore() throws IOException
    {
        Files.createFile(data.resolve("acme"));

        final CertificateRenewal renewal = startAt(0);

        assertFalse(renewal.hasValidCertificate());
        assertTrue(renewal.problem().contains("cannot use"), renewal::problem);
        assertEquals(List.of(), authority.orderMinutes);
    }

    private CertificateRenewal startAt(final long minute)
    {
        now = START.plus(Duration.ofMinutes(minute));
        return checkAt(new CertificateRenewal(settings(), authority, () -> now, (line) -> {}), minute);
    }

    private CertificateRenewal checkAt(final CertificateRenewal renewal, final long minute)
    {
        now = START.plus(Duration.ofMinutes(minute));
        renewal.check();
        return renewal;
    }

    private AcmeSettings settings()
    {
        return new AcmeSettings(domains, URI.create(directory), null, 80, data.resolve("acme"));
    }

    private String stored() throws IOException
    {
        return Files.readString(settings().certificateFile());
    }

    private final class FakeAuthority implements Authority
    {
        final List<Long> orderMinutes = new ArrayList<>();
        final Set<PublicKey> accounts = new HashSet<>();
        Duration life = Duration.ofDays(90);
        Duration behind = Duration.ZERO;
        OrderException refusal;
        Instant suggestion;

        @Override
        public List<X509Certificate> order(final KeyPair account, final KeyPair key, final X509Certificate replaced)
            throws OrderException
        {
            orderMinutes.add(Duration.between(START, now).toMinutes());
            accounts.add(account.getPublic());
            if (refusal != null)
            {
                throw refusal;
            }
            return List.of(TestCertificates.of(key, now.minus(behind), life));
        }

        @Override
        public Optional<Instant> suggestedRenewal(final KeyPair account, final X509Certificate certificate)
        {
            return Optional.ofNullable(suggestion);
        }
    }
}
