package io.muster.admin;

import io.muster.admin.monitor.ClusterMonitor;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.metrics.MetricsText;
import io.muster.node.metrics.ProcessMetrics;
import io.muster.node.status.AccessToken;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;

import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;

/** Serves {@code /metrics}. It takes the token of the status pages, so that one job scrapes all processes. */
final class MetricsPage
{
    private final Vertx vertx;
    private final String tokenFile;
    private final ClusterMonitor monitor;
    private final AuditLog audit;

    /** @param tokenFile empty if there is none; then every scrape is refused. */
    MetricsPage(final Vertx vertx, final String tokenFile, final ClusterMonitor monitor, final AuditLog audit)
    {
        this.vertx = vertx;
        this.tokenFile = tokenFile;
        this.monitor = monitor;
        this.audit = audit;
    }

    /** @return false if the request is for another page. */
    boolean serve(final HttpServerRequest request)
    {
        if (request.method() != HttpMethod.GET || !"/metrics".equals(request.path()))
        {
            return false;
        }
        final String authorization = String.valueOf(request.getHeader("Authorization"));
        request.response().putHeader("Content-Type", "text/plain; version=0.0.4; charset=utf-8")
            .putHeader("Cache-Control", "no-store").putHeader("X-Content-Type-Options", "nosniff");
        vertx.executeBlocking(() -> scrape(authorization), false)
            .onSuccess(request.response()::end)
            .onFailure((failure) -> refuse(request, CodedException.of(failure).error()));
        return true;
    }

    private String scrape(final String authorization)
    {
        if (tokenFile.isEmpty() || !MessageDigest.isEqual(authorization.getBytes(StandardCharsets.UTF_8),
            AccessToken.read("node.statusTokenFile", Path.of(tokenFile)).header().getBytes(StandardCharsets.UTF_8)))
        {
            throw ErrorCode.TOKEN_INVALID.exception("/metrics needs the token of node.statusTokenFile");
        }
        final MetricsText text = new MetricsText();
        text.metric("muster_logins_failed_total", "requests with an invalid token").add(audit.failedLogins());
        monitor.writeTo(text);
        ProcessMetrics.writeTo(text);
        return text.toString();
    }

    private void refuse(final HttpServerRequest request, final ErrorCode error)
    {
        audit.refused(null, request, error);
        request.response().setStatusCode(error == ErrorCode.TOKEN_INVALID ?
            HttpURLConnection.HTTP_UNAUTHORIZED : HttpURLConnection.HTTP_INTERNAL_ERROR)
            .end(error.code() + " " + error.sentence() + "\n");
    }
}
