package io.muster.admin;

import io.muster.admin.access.Caller;
import io.muster.admin.access.RequestCredentials;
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
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Serves {@code /metrics}. It takes the token of the status pages, so that one job scrapes all processes, and each
 * token of the admin API.
 */
final class MetricsPage
{
    private final Vertx vertx;
    private final String statusTokenFile;
    private final RequestCredentials credentials;
    private final AuditLog audit;
    private final List<Consumer<MetricsText>> sources;

    /** @param statusTokenFile empty if there is none. @param sources are called on a worker thread. */
    MetricsPage(
        final Vertx vertx,
        final String statusTokenFile,
        final RequestCredentials credentials,
        final AuditLog audit,
        final List<Consumer<MetricsText>> sources)
    {
        this.vertx = vertx;
        this.statusTokenFile = statusTokenFile;
        this.credentials = credentials;
        this.audit = audit;
        this.sources = sources;
    }

    /** @return false if the request is for another page. */
    boolean serve(final HttpServerRequest request)
    {
        if (!List.of(HttpMethod.GET, HttpMethod.HEAD).contains(request.method()) || !"/metrics".equals(request.path()))
        {
            return false;
        }
        final String authorization = String.valueOf(request.getHeader("Authorization"));
        final Supplier<Caller> caller = credentials.of(request);
        request.response().putHeader("Content-Type", "text/plain; version=0.0.4; charset=utf-8")
            .putHeader("Cache-Control", "no-store").putHeader("X-Content-Type-Options", "nosniff");
        vertx.executeBlocking(() -> scrape(authorization, caller), false)
            .onSuccess(request.response()::end)
            .onFailure((failure) -> refuse(request, CodedException.of(failure).error()));
        return true;
    }

    private String scrape(final String authorization, final Supplier<Caller> caller)
    {
        if (!isStatusToken(authorization))
        {
            // Throws for an invalid token. Each role may read the metrics.
            caller.get();
        }
        return text();
    }

    String text()
    {
        final MetricsText text = new MetricsText();
        text.metric("muster_logins_failed_total", "requests with an invalid token").add(audit.failedLogins());
        sources.forEach((source) -> source.accept(text));
        ProcessMetrics.writeTo(text);
        return text.toString();
    }

    private boolean isStatusToken(final String authorization)
    {
        return !statusTokenFile.isEmpty() && MessageDigest.isEqual(authorization.getBytes(StandardCharsets.UTF_8),
            AccessToken.read("node.statusTokenFile", Path.of(statusTokenFile)).header()
                .getBytes(StandardCharsets.UTF_8));
    }

    /** A scraper repeats its request in any case, so its status for a wrong token does not change to 429. */
    private void refuse(final HttpServerRequest request, final ErrorCode error)
    {
        audit.refused(null, request, error);
        final boolean isToken = error == ErrorCode.TOKEN_INVALID || error == ErrorCode.LOGINS_TOO_MANY;
        request.response()
            .setStatusCode(isToken ? HttpURLConnection.HTTP_UNAUTHORIZED : HttpURLConnection.HTTP_INTERNAL_ERROR)
            .end(error.code() + " " + error.sentence() +
                (isToken ? "; /metrics also takes the token of node.statusTokenFile\n" : "\n"));
    }
}
