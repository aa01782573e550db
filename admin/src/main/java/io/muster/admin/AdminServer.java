package io.muster.admin;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.admin.access.Authenticator;
import io.muster.admin.access.RequestCredentials;
import io.muster.admin.access.TokenFile;
import io.muster.admin.join.Admissions;
import io.muster.admin.monitor.ClusterMonitor;
import io.muster.admin.web.ConsoleFiles;
import io.muster.node.alert.NodeAlerts;
import io.muster.node.disk.ScratchDirectory;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.machine.Preflight;
import io.muster.node.tls.CertificateWatcher;
import io.muster.operations.local.LocalCluster;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.ext.web.Router;
import io.vertx.openapi.contract.OpenAPIContract;
import org.agrona.concurrent.NanoClock;

import java.io.PrintStream;
import java.net.BindException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongUnaryOperator;

/** The HTTP server of the admin API. Closing it closes all connections. */
public final class AdminServer implements AutoCloseable
{
    /** The room for uploads of an API that shares no disk with a master. */
    static final LongUnaryOperator UNLIMITED = (neededBytes) -> Long.MAX_VALUE;

    private static final int START_S = 60;
    private static final int WORKERS = 16;
    private static final int IDLE_S = 60;

    private final Vertx vertx;
    private final HttpServer server;
    private final ClusterMonitor monitor;
    private final CertificateWatcher<KeyCertOptions> certificate;
    private final MetricsPage metrics;

    private AdminServer(
        final Vertx vertx,
        final HttpServer server,
        final ClusterMonitor monitor,
        final CertificateWatcher<KeyCertOptions> certificate,
        final MetricsPage metrics)
    {
        this.metrics = metrics;
        this.vertx = vertx;
        this.server = server;
        this.monitor = monitor;
        this.certificate = certificate;
    }

    /**
     * Starts the server, and waits until it accepts requests.
     *
     * @param auditOut receives the lines of the audit.
     * @param clock    of the limits on changes and on failed logins.
     * @throws CodedException PORT_IN_USE, or the reason why the address or the certificate cannot be used.
     */
    public static AdminServer start(final AdminSettings settings, final PrintStream auditOut, final NanoClock clock)
    {
        return start(settings, auditOut, clock, null, UNLIMITED);
    }

    /** @param ofServerOrNull the alerts of the server that contains this API. Its master exports them. */
    static AdminServer start(
        final AdminSettings settings,
        final PrintStream auditOut,
        final NanoClock clock,
        final NodeAlerts ofServerOrNull,
        final LongUnaryOperator scratchRoom)
    {
        final boolean isInServer = ofServerOrNull != null;
        final NodeAlerts alerts = isInServer ? ofServerOrNull : new NodeAlerts();
        final CertificateWatcher<KeyCertOptions> certificate = certificate(settings);
        certificate.reportTo(alerts);
        final VertxOptions options = new VertxOptions().setEventLoopPoolSize(1).setWorkerPoolSize(WORKERS);
        options.getFileSystemOptions().setFileCacheDir(ScratchDirectory.ofThisProcess().resolve("vertx").toString());
        final Vertx vertx = Vertx.vertx(options);
        final LocalCluster cluster = LocalCluster.ofMasters(settings.masters(), Path.of(settings.statusTokenFile()));
        final ClusterMonitor monitor =
            new ClusterMonitor(cluster, settings.hostsFile(), settings.timelineFile(), alerts, isInServer);
        try
        {
            final OpenAPIContract contract = await(OpenAPIContract.builder(vertx)
                .setContract(ApiContract.ofRequests()).build());
            final TokenFile tokens = new TokenFile(Path.of(settings.tokensFile()));
            final RequestCredentials credentials =
                new RequestCredentials(new Authenticator(settings.tokenFile(), tokens, clock));
            final AuditLog audit = new AuditLog(auditOut);
            final JoinPort joins =
                new JoinPort(vertx, settings, new Admissions(monitor::cluster, settings.joinSecrets(), clock), audit);
            final Router router = new ApiRouter(vertx, audit, credentials,
                new ApiHandlers(cluster, tokens, joins, settings, monitor, clock, scratchRoom),
                new EventStreams(vertx, cluster, monitor)).router(contract);
            final ConsoleFiles files = new ConsoleFiles();
            final BackupWatch backups =
                new BackupWatch(Path.of(settings.backupDir()), clock, BackupWatch::inBackground);
            final MetricsPage metrics = new MetricsPage(vertx, settings.statusTokenFile(), credentials, audit,
                List.of(monitor::writeTo, certificate::writeTo, backups::writeTo,
                isInServer ? (text) -> {} : alerts::writeTo));
            final HttpServer server = vertx.createHttpServer(options(certificate.context())).requestHandler((request) ->
            {
                if (!files.serve(request) && !metrics.serve(request))
                {
                    router.handle(request);
                }
            });
            await(server.listen(settings.port(), settings.host()).recover((failure) -> Future.failedFuture(
                failure instanceof BindException ?
                Preflight.notBound("TCP", settings.host(), settings.port(), failure) : failure)));
            certificate.start((renewed) -> server.updateSSLOptions(options(renewed).getSslOptions(), true)
                .onFailure((failure) -> warn(CodedException.of(failure).getMessage())));
            return new AdminServer(vertx, server, monitor, certificate, metrics);
        }
        catch (final RuntimeException ex)
        {
            monitor.close();
            vertx.close();
            throw ex;
        }
    }

    private static CertificateWatcher<KeyCertOptions> certificate(final AdminSettings settings)
    {
        return !settings.isEncrypted() ? CertificateWatcher.disabled() : new CertificateWatcher<>(
            Path.of(settings.tlsCertFile()), Path.of(settings.tlsKeyFile()), KeyCertOptions::wrap, AdminServer::warn);
    }

    private static void warn(final String sentence)
    {
        System.err.println("muster: " + sentence);
    }

    private static HttpServerOptions options(final KeyCertOptions keysOrNull)
    {
        final HttpServerOptions options = new HttpServerOptions().setIdleTimeout(IDLE_S);
        return keysOrNull == null ? options : options.setSsl(true)
            .setEnabledSecureTransportProtocols(Set.of("TLSv1.3", "TLSv1.2"))
            .setKeyCertOptions(keysOrNull);
    }

    private static <T> T await(final Future<T> future)
    {
        try
        {
            return future.await(START_S, TimeUnit.SECONDS);
        }
        catch (final TimeoutException ex)
        {
            throw ErrorCode.API_UNREACHABLE.exception("the server did not start within " + START_S + " s", ex);
        }
    }

    String metrics()
    {
        return metrics.text();
    }

    JsonNode state()
    {
        return monitor.unwatchedState();
    }

    public int port()
    {
        return server.actualPort();
    }

    @Override
    public void close()
    {
        certificate.close();
        monitor.close();
        await(vertx.close());
    }
}
