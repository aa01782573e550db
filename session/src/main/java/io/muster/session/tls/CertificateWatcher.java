package io.muster.session.tls;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.metrics.MetricsText;
import io.netty.handler.ssl.SslContext;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Reads the files of a certificate and its key every second, so that a renewed one is used without a restart. It
 * compares their contents, since renewals replace files, directories or links.
 * <p>
 * The two files cannot be replaced at the same moment. So new contents are used once they are unchanged for a second,
 * and if they belong together. Existing connections are not affected.
 */
public final class CertificateWatcher implements AutoCloseable
{
    /** For connections without TLS. */
    public static final CertificateWatcher DISABLED = new CertificateWatcher();

    /** The contents of both files. */
    private record Contents(byte[] cert, byte[] key)
    {
        private boolean isSame(final Contents other)
        {
            return Arrays.equals(cert, other.cert) && Arrays.equals(key, other.key);
        }
    }

    private ScheduledExecutorService thread;
    private final Path certFile;
    private final Path keyFile;
    private final Consumer<String> warnings;
    private Contents seen;
    private Contents checked;
    private volatile SslContext context;
    private volatile long expiryS;

    private CertificateWatcher()
    {
        certFile = null;
        keyFile = null;
        warnings = null;
    }

    /**
     * Reads the files once.
     *
     * @param warnings receives an error code and a sentence, once for each new content that cannot be used.
     * @throws CodedException that names the file which is missing or malformed.
     */
    public CertificateWatcher(final Path certFile, final Path keyFile, final Consumer<String> warnings)
    {
        this.certFile = certFile;
        this.keyFile = keyFile;
        this.warnings = warnings;
        seen = read();
        checked = seen;
        use(seen);
    }

    /** Starts the thread. */
    public CertificateWatcher start()
    {
        thread = Executors.newSingleThreadScheduledExecutor((work) ->
        {
            final Thread watcher = new Thread(work, "certificate");
            watcher.setDaemon(true);
            return watcher;
        });
        thread.scheduleWithFixedDelay(this::check, 1, 1, TimeUnit.SECONDS);
        return this;
    }

    /** True if connections use TLS. */
    public boolean isEnabled()
    {
        return context != null;
    }

    /** Returns the context for new connections. Any thread may call this method. */
    public SslContext context()
    {
        return context;
    }

    /** Adds the expiry of the certificate in use. Any thread may call this method. */
    public void writeTo(final MetricsText text)
    {
        text.metric("muster_certificate_expiry_timestamp_seconds", "end of the certificate for players; 0 without TLS")
            .add(expiryS);
    }

    /** Reads the files, and uses them if they are the same as last time but not as before. */
    void check()
    {
        try
        {
            final Contents latest = read();
            if (latest.isSame(seen) && !latest.isSame(checked))
            {
                checked = latest;
                use(latest);
            }
            seen = latest;
        }
        catch (final CodedException ex)
        {
            warnings.accept(ex.getMessage() + "; the previous certificate stays in use");
        }
    }

    private Contents read()
    {
        return new Contents(read(certFile), read(keyFile));
    }

    private static byte[] read(final Path file)
    {
        try
        {
            return Files.readAllBytes(file);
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
            context = TlsContextFactory.context(contents.cert, contents.key);
            expiryS = TlsContextFactory.chain(contents.cert)[0].getNotAfter().toInstant().getEpochSecond();
        }
        catch (final GeneralSecurityException | IOException | IllegalArgumentException ex)
        {
            throw new CodedException(ErrorCode.SETTING_MALFORMED,
                certFile + " and " + keyFile + " are not a PEM certificate and its PKCS#8 key: " + ex.getMessage(), ex);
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
