package io.muster.server.acme;

import io.muster.node.alert.NodeAlerts;
import io.muster.server.acme.Authority.OrderException;

import java.io.IOException;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;

/** Decides when a server orders a certificate, and stores the result. A failure leaves the certificate as it is. */
final class CertificateRenewal
{
    private static final Duration WAIT_MAX = Duration.ofHours(6);
    /** The last third of a certificate's life has time for ten attempts or more, however short that life is. */
    private static final int WAITS_PER_LIFE = 30;
    /** The first question for a suggested time comes late enough that a loop of restarts sends none. */
    private static final Duration FIRST_QUESTION = Duration.ofMinutes(10);
    private static final Duration QUESTION_INTERVAL = Duration.ofHours(6);
    private static final int SENTENCE_LENGTH_MAX = 600;

    private final AcmeSettings settings;
    private final Authority authority;
    private final InstantSource clock;
    private final Consumer<String> log;
    private final KeyFiles files;
    private final OrderBackoff backoff;

    private X509Certificate certificateOrNull;
    private Instant due = Instant.MIN;
    private Instant nextQuestion = Instant.MAX;

    /** Reads the files, and changes nothing. */
    CertificateRenewal(
        final AcmeSettings settings, final Authority authority, final InstantSource clock, final Consumer<String> log)
    {
        this.settings = settings;
        this.authority = authority;
        this.clock = clock;
        this.log = log;
        files = new KeyFiles(settings);
        backoff = new OrderBackoff(settings);
        backoff.load();
        files.ordered().ifPresent(this::use);
    }

    private void use(final X509Certificate certificate)
    {
        certificateOrNull = certificate;
        due = lastThirdOf(certificate);
        nextQuestion = clock.instant().plus(FIRST_QUESTION);
    }

    private static Instant lastThirdOf(final X509Certificate certificate)
    {
        return certificate.getNotAfter().toInstant().minus(lifeOf(certificate).dividedBy(3));
    }

    private static Duration lifeOf(final X509Certificate certificate)
    {
        return Duration.between(certificate.getNotBefore().toInstant(), certificate.getNotAfter().toInstant());
    }

    /** True if the server has a certificate for its names that has not expired. */
    boolean hasValidCertificate()
    {
        return certificateOrNull != null && clock.instant().isBefore(certificateOrNull.getNotAfter().toInstant());
    }

    /** Returns the reason why the certificate is missing or overdue, or null. */
    String problem()
    {
        return backoff.problem() == null ? null :
            (certificateOrNull == null ? "no certificate for " : "no renewal for ") + settings.order() + ": " +
            backoff.problem();
    }

    /** Returns the time of the next renewal in words, or null if there is no certificate. */
    String schedule()
    {
        return certificateOrNull == null ? null : "due at " + NodeAlerts.timeOf(due);
    }

    /** Orders a certificate if that is due. The call is cheap otherwise. */
    void check()
    {
        final Instant now = clock.instant();
        if (certificateOrNull != null && Files.notExists(settings.certificateFile()))
        {
            certificateOrNull = null;
            due = Instant.MIN;
        }
        if (backoff.failures() == 0 && now.isBefore(due) && !now.isBefore(nextQuestion))
        {
            nextQuestion = now.plus(QUESTION_INTERVAL);
            askForRenewalTime();
        }
        if (backoff.failures() > 0 ? backoff.isOver(now) : !now.isBefore(due))
        {
            attempt(backoff.failures() + 1);
        }
    }

    /** An authority suggests an early time before it revokes a certificate. */
    private void askForRenewalTime()
    {
        try
        {
            authority.suggestedRenewal(files.account(), certificateOrNull)
                .ifPresent((time) -> due = Collections.min(List.of(time, lastThirdOf(certificateOrNull))));
        }
        catch (final IOException | GeneralSecurityException ex)
        {
            log.accept("cannot use the key of the account: " + ex);
        }
    }

    private void attempt(final int count)
    {
        try
        {
            // An order that a crash interrupts counts too. A disk that cannot take a certificate fails before an order.
            backoff.fail(count, clock.instant(), waitMax(), Instant.MIN, "the server has stopped during an order");
            log.accept("ordering for " + settings.order());
            final KeyPair key = KeyFiles.newKey();
            final List<X509Certificate> chain = authority.order(files.account(), key, certificateOrNull);
            if (chain.isEmpty() || !chain.get(0).getPublicKey().equals(key.getPublic()))
            {
                throw new OrderException("the authority has sent no certificate of the server's key", Instant.MIN);
            }
            files.store(key.getPrivate(), chain);
            use(chain.get(0));
            if (!clock.instant().isBefore(due))
            {
                throw new OrderException("the new certificate is due already; check the clock of this machine",
                    clock.instant().plus(lifeOf(certificateOrNull).dividedBy(3)));
            }
            backoff.succeed();
            log.accept("valid until " + NodeAlerts.timeOf(certificateOrNull.getNotAfter().toInstant()) +
                "; its renewal is " + schedule());
        }
        catch (final OrderException ex)
        {
            fail(count, ex.retryAfter, ex.getMessage());
        }
        catch (final IOException | GeneralSecurityException ex)
        {
            fail(count, Instant.MIN, "cannot use " + settings.folder() + ": " + ex);
        }
    }

    private void fail(final int count, final Instant retryAfter, final String sentence)
    {
        final String line = sentence.replaceAll("[\\p{Cc}\\s]+", " ").strip();
        try
        {
            backoff.fail(count, clock.instant(), waitMax(), retryAfter,
                line.substring(0, Math.min(line.length(), SENTENCE_LENGTH_MAX)));
        }
        catch (final IOException ex)
        {
            log.accept("a restart will forget the wait for the next order: " + ex);
        }
    }

    private Duration waitMax()
    {
        return certificateOrNull == null ? WAIT_MAX :
            Collections.min(List.of(WAIT_MAX, lifeOf(certificateOrNull).dividedBy(WAITS_PER_LIFE)));
    }
}
