package io.muster.node.tls;

import io.muster.node.alert.AlertKind;
import io.muster.node.alert.NodeAlerts;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.metrics.MetricsText;
import io.muster.node.thread.DaemonThreads;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.net.ssl.KeyManagerFactory;

/**
 * Reads the files of a certificate and its key every second, so that a renewed one is used without a restart. It
 * compares their contents, since renewals replace files, directories or links.
 * <p>
 * The two files cannot be replaced at the same moment. So new contents are used once they are unchanged for a second,
 * and if they belong together. Existing connections are not affected.
 *
 * @param <C> the form in which the server needs a certificate.
 */
public final class CertificateWatcher<C> implements AutoCloseable
{
    /** Converts a certificate for a server. */
    public interface ContextFactory<C>
    {
        /** Returns the context for connections with these keys. */
        C create(KeyManagerFactory keys) throws IOException;
    }

    /** The contents of both files. */
    private record Contents(PemFile cert, PemFile key)
    {
        private boolean isSame(final Contents other)
        {
            return cert.hasContentsOf(other.cert) && key.hasContentsOf(other.key);
        }
    }

    private final Path certFile;
    private final Path keyFile;
    private final ContextFactory<C> factory;
    private final Consumer<String> warnings;
    private final boolean isRenewedHere;
    private ScheduledExecutorService thread;
    private Contents seen;
    private Contents checked;
    private String lastWarning = "";
    private volatile List<X509Certificate> chain;
    private List<String> dateWarnings = List.of();
    private Instant nextDateWarning = Instant.MIN;
    private volatile C context;
    private volatile long expiryS;

    private CertificateWatcher()
    {
        certFile = null;
        keyFile = null;
        factory = null;
        warnings = null;
        isRenewedHere = false;
    }

    /**
     * Reads the files once.
     *
     * @param warnings receives an error code and a sentence, for each unusable new content, and about the dates.
     * @throws CodedException that names the file which is missing or malformed.
     */
    public CertificateWatcher(
        final Path certFile, final Path keyFile, final ContextFactory<C> factory, final Consumer<String> warnings)
    {
        this(certFile, keyFile, factory, warnings, false);
    }

    /** @param isRenewedHere true if this process renews the files. A short life is then no reason for a warning. */
    public CertificateWatcher(
        final Path certFile,
        final Path keyFile,
        final ContextFactory<C> factory,
        final Consumer<String> warnings,
        final boolean isRenewedHere)
    {
        this.isRenewedHere = isRenewedHere;
        this.certFile = certFile;
        this.keyFile = keyFile;
        this.factory = factory;
        this.warnings = warnings;
        seen = read();
        checked = seen;
        use(seen);
        checkDates(Instant.now());
    }

    /** Returns a watcher for connections without TLS. */
    public static <C> CertificateWatcher<C> disabled()
    {
        return new CertificateWatcher<>();
    }

    /** Starts the thread, if there is a certificate. @param onRenewal is called on that thread. */
    public CertificateWatcher<C> start(final Consumer<C> onRenewal)
    {
        if (isEnabled())
        {
            thread = DaemonThreads.scheduled("certificate");
            thread.scheduleWithFixedDelay(() ->
            {
                if (check())
                {
                    onRenewal.accept(context);
                }
                checkDates(Instant.now());
            }, 1, 1, TimeUnit.SECONDS);
        }
        return this;
    }

    /** True if connections use TLS. */
    public boolean isEnabled()
    {
        return context != null;
    }

    /** Returns the context for new connections. Any thread may call this method. */
    public C context()
    {
        return context;
    }

    /** Raises the alert about the dates of the certificate in use, whenever these call for it. */
    public void reportTo(final NodeAlerts alerts)
    {
        if (isEnabled())
        {
            alerts.watch(AlertKind.CERTIFICATE,
                () -> warningOf(chain.get(0), Instant.now()).orElse(null));
        }
    }

    private Optional<String> warningOf(final X509Certificate certificate, final Instant now)
    {
        return isPlaceholder(certificate) ? Optional.empty() :
            CertificateDates.warningOf(certFile, certificate, now, isRenewedHere);
    }

    /** A process that orders its certificates starts with one of its own, and reports failed orders itself. */
    private boolean isPlaceholder(final X509Certificate certificate)
    {
        return isRenewedHere && certificate.getIssuerX500Principal().getName().equals(SelfSignedCertificate.NAME);
    }

    /** Returns the end of the certificate in use as a fact, or null without TLS. Any thread may call this method. */
    public String validity()
    {
        return !isEnabled() ? null : isPlaceholder(chain.get(0)) ? "the first one is awaited from the authority" :
            "valid until " + NodeAlerts.timeOf(Instant.ofEpochSecond(expiryS));
    }

    /** Adds the expiry of the certificate in use. Any thread may call this method. */
    public void writeTo(final MetricsText text)
    {
        text.metric("muster_certificate_expiry_timestamp_seconds", "end of the certificate in use; 0 without TLS")
            .add(expiryS);
    }

    /**
     * Reads the files, and uses them if they are the same as last time but not as before. Only one thread may call
     * this method: the watcher's own, once it is started.
     *
     * @return true if there is a new context.
     */
    public boolean check()
    {
        try
        {
            final Contents latest = read();
            final boolean isRenewed = latest.isSame(seen) && !latest.isSame(checked);
            seen = latest;
            lastWarning = "";
            if (isRenewed)
            {
                checked = latest;
                use(latest);
            }
            return isRenewed;
        }
        catch (final CodedException ex)
        {
            if (!ex.getMessage().equals(lastWarning))
            {
                lastWarning = ex.getMessage();
                warnings.accept(lastWarning + "; the previous certificate stays in use");
            }
            return false;
        }
    }

    /** Warns about the dates of the chain in use: at once, and again each day. */
    void checkDates(final Instant now)
    {
        final List<String> due = chain.stream().flatMap((it) -> warningOf(it, now).stream()).toList();
        if (!due.equals(dateWarnings) || now.isAfter(nextDateWarning))
        {
            due.forEach(warnings);
            dateWarnings = due;
            nextDateWarning = now.plus(Duration.ofDays(1));
        }
    }

    private Contents read()
    {
        return new Contents(read(certFile), read(keyFile));
    }

    private static PemFile read(final Path file)
    {
        try
        {
            return PemFile.read(file);
        }
        catch (final IOException ex)
        {
            throw new CodedException(ErrorCode.CONFIG_MISSING, "there is no readable file " + file, ex);
        }
    }

    private void use(final Contents contents)
    {
        try
        {
            final ServerCertificate certificate = ServerCertificate.of(contents.cert, contents.key);
            context = factory.create(certificate.keys());
            chain = certificate.chain();
            expiryS = isPlaceholder(chain.get(0)) ? 0 : chain.get(0).getNotAfter().toInstant().getEpochSecond();
        }
        catch (final GeneralSecurityException | IOException ex)
        {
            throw new CodedException(ErrorCode.SETTING_MALFORMED, ex.getMessage(), ex);
        }
    }

    @Override
    public void close()
    {
        if (thread != null)
        {
            thread.shutdownNow();
        }
    }
}
