package io.muster.world.outside;

import io.muster.game.service.Call;
import io.muster.node.status.HttpCaller;
import io.muster.node.status.HttpCaller.HttpReply;
import io.muster.node.status.HttpHeaders;
import io.muster.world.outside.Hosts.HostRequest;
import io.muster.world.outside.Hosts.HostResponse;
import org.agrona.concurrent.EpochClock;

import java.io.IOException;
import java.nio.charset.Charset;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;

import static java.nio.charset.StandardCharsets.UTF_8;

/** The hosts of the operator's file. A request adds to the URL of its host, and follows no redirect. */
record ListedHosts(Map<String, ListedHost> hosts, Function<String, Executor> threads, EpochClock clock) implements Hosts
{
    private static final HttpCaller HTTP =
        HttpCaller.of(5_000).withReplyTimeout(15_000).withReplyBytesMax(Call.VALUE_BYTES_MAX);

    record ListedHost(String url, Map<String, String> headers)
    {
        ListedHost
        {
            headers = Objects.requireNonNullElse(headers, Map.of());
        }

        /** The URL may have a query of its own. */
        String urlOf(final String target)
        {
            final String[] own = url.split("\\?", 2);
            final String path = target.startsWith("/") ? own[0].replaceFirst("/$", "") : own[0];
            return path + target + (own.length == 1 ? "" : (target.contains("?") ? "&" : "?") + own[1]);
        }
    }

    @Override
    public boolean has(final String host)
    {
        return hosts.containsKey(host);
    }

    @Override
    public CompletableFuture<HostResponse> send(
        final String host, final HostRequest request, final String key, final long beginByMs)
    {
        return CompletableFuture.completedFuture(hosts.get(host)).thenApplyAsync((listed) ->
        {
            if (clock.time() > beginByMs)
            {
                throw new RejectedExecutionException("too many requests wait for " + host);
            }
            return exchange(listed, request, key);
        }, threads.apply("host-" + host));
    }

    private static HostResponse exchange(final ListedHost host, final HostRequest request, final String key)
    {
        final Map<String, String> headers = new HashMap<>(host.headers);
        final boolean hasBody = request.method().startsWith("P");
        final String type = request.type().isEmpty() ? "text/plain; charset=utf-8" : request.type();
        final Charset named = HttpHeaders.charsetOf(type);
        final boolean fits = named != null && named.canEncode() && named.newEncoder().canEncode(request.body());
        headers.put("Idempotency-Key", key);
        if (hasBody)
        {
            headers.put("Content-Type", fits ? type : HttpHeaders.inUtf8(type));
        }
        try
        {
            final HttpReply reply = HTTP.send(request.method(), host.urlOf(request.target()), headers,
                hasBody ? request.body().getBytes(fits ? named : UTF_8) : null);
            return new HostResponse(reply.status(),
                new HostSecrets(host.url, host.headers).hiddenIn(reply.status(), reply.exactText()), "",
                reply.retryAfterMs());
        }
        catch (final HttpCaller.UnusableBody ex)
        {
            return new HostResponse(
                ex.head.status(), "", ex.isTooLong ? "BODY_TOO_LARGE" : "BODY_UNREADABLE", ex.head.retryAfterMs());
        }
        catch (final IOException ex)
        {
            return new HostResponse(0, "", "NO_REPLY");
        }
    }
}
