package io.muster.node.tls;

import io.muster.node.error.ErrorCode;

import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Compares the dates of a certificate with the clock. */
final class CertificateDates
{
    /** The same time as in the alert about certificates. */
    private static final Duration NOTICE = Duration.ofDays(14);

    private CertificateDates()
    {
    }

    /**
     * Returns a code and a sentence if a certificate is not valid yet, has expired or expires soon.
     *
     * @param isRenewed true if the process renews the certificate, which may live for a few days only.
     */
    static Optional<String> warningOf(
        final Path file, final X509Certificate certificate, final Instant now, final boolean isRenewed)
    {
        final Instant from = certificate.getNotBefore().toInstant();
        final Instant until = certificate.getNotAfter().toInstant();
        final Duration quarter = Duration.between(from, until).dividedBy(4);
        final Duration notice = isRenewed && quarter.compareTo(NOTICE) < 0 ? quarter : NOTICE;
        return Optional.ofNullable(now.isBefore(from) ? "is not valid before " + from :
            now.isAfter(until) ? "has expired at " + until :
            now.plus(notice).isAfter(until) ? "expires soon, at " + until : null)
            .map((problem) -> ErrorCode.CERTIFICATE_OUT_OF_DATE.code() + " " + file + ": the certificate of " +
            certificate.getSubjectX500Principal() + " " + problem);
    }
}
