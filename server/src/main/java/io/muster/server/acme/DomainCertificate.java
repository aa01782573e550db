package io.muster.server.acme;

import io.muster.node.Await;
import io.muster.node.alert.AlertKind;
import io.muster.node.alert.NodeAlerts;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.machine.Preflight;
import io.muster.node.status.RedirectPort;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Keeps a certificate for the domain of a server: it has port 80, the thread that orders, and the alert. */
public final class DomainCertificate implements AutoCloseable
{
    private static final long CHECK_INTERVAL_MS = 1_000;
    /** After this time the server starts, although its first order still runs. */
    private static final long FIRST_ORDER_MS_MAX = 20_000;

    private final Map<String, String> challenges = new ConcurrentHashMap<>();
    private final AcmeSettings settings;
    private final String host;
    private final String origin;
    private final NodeAlerts alerts;

    private RedirectPort port;
    private String reported;
    private volatile boolean hasChecked;
    private volatile boolean isClosed;

    /**
     * @param host the address of the public port.
     * @param url  at which players connect.
     */
    public DomainCertificate(final AcmeSettings settings, final String host, final String url, final NodeAlerts alerts)
    {
        this.settings = settings;
        this.host = host;
        this.alerts = alerts;
        origin = "https://" + url.split("/")[2].replaceFirst(":443$", "");
    }

    /**
     * Checks port 80 if the server has no certificate yet. A server with a certificate starts without that port, and
     * raises the alert.
     */
    public void checkPort()
    {
        if (new KeyFiles(settings).ordered().isEmpty())
        {
            Preflight.checkTcpPort(host, settings.httpPort());
        }
    }

    /** Starts the thread, and returns when the session node has a file to read. The data directory must be locked. */
    public void start()
    {
        final CertificateRenewal renewal = new CertificateRenewal(settings,
            new AcmeAuthority(settings, challenges, DomainCertificate::log), InstantSource.system(),
            DomainCertificate::log);
        final boolean isValid = renewal.hasValidCertificate();
        try
        {
            new KeyFiles(settings).ensureCertificate(Instant.now());
        }
        catch (final IOException | GeneralSecurityException ex)
        {
            throw (CodedException.isDiskFull(ex) ? ErrorCode.DISK_FULL : ErrorCode.DIRECTORY_UNWRITABLE)
                .exception("cannot use " + settings.folder() + ": " + ex, ex);
        }
        final Thread thread = new Thread(() -> run(renewal), "acme");
        thread.setDaemon(true);
        thread.start();
        Await.within(FIRST_ORDER_MS_MAX, () -> isValid || hasChecked);
    }

    private void run(final CertificateRenewal renewal)
    {
        for (String portProblem = openPort(); !isClosed; portProblem = openPort())
        {
            if (portProblem == null)
            {
                renewal.check();
            }
            report(portProblem == null ? renewal.problem() : portProblem);
            alerts.fact("renewal", renewal.schedule());
            hasChecked = true;
            Await.delay(CHECK_INTERVAL_MS);
        }
    }

    /** Returns the reason why the port is not open, or null. */
    private synchronized String openPort()
    {
        try
        {
            if (port == null && !isClosed)
            {
                port = new RedirectPort(host, settings.httpPort(), origin, challenges);
            }
            return null;
        }
        catch (final CodedException ex)
        {
            return "no order is possible without server.httpPort: " + ex.getMessage();
        }
    }

    private void report(final String problemOrNull)
    {
        if (problemOrNull != null && !problemOrNull.equals(reported) && !isClosed)
        {
            System.err.println(ErrorCode.CERTIFICATE_NOT_ISSUED.exception(problemOrNull).report());
        }
        reported = problemOrNull;
        alerts.set(AlertKind.RENEWAL_FAILED, problemOrNull);
    }

    private static void log(final String line)
    {
        System.out.println("certificate: " + line);
    }

    /** Does not wait for a running order. Its files are replaced in one step, so the process may end at any time. */
    @Override
    public synchronized void close()
    {
        isClosed = true;
        CloseHelper.close(port);
    }
}
