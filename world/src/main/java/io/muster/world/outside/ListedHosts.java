package io.muster.world.outside;

import io.muster.game.service.Call;
import io.muster.node.status.HttpCaller;
import io.muster.node.status.HttpCaller.HttpReply;
import io.muster.world.outside.Hosts.HostRequest;
import io.muster.world.outside.Hosts.HostResponse;
import org.agrona.concurrent.EpochClock;

import java.io.IOException;
import java.net.URI;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.UTF_8;

/** The hosts of the operator's file. A request adds to the URL of its host, and follows no redirect. */
record ListedHosts(Map<String, ListedHost> hosts, Function<String, Executor> threads, EpochClock clock) implements Hosts
{
    private static final HttpCaller HTTP =
        HttpCaller.of(5_000).withReplyTimeout(10_000).withReplyBytesMax(Call.VALUE_BYTES_MAX);
    /** A shorter word of a header or a URL is no secret, such as {@code Bearer}. */
    private static final int SECRET_LENGTH_MIN = 12;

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

        /** Errors often quote the request, and a response is captured. */
        String withoutSecrets(final String text)
        {
            final Stream<String> ofHeaders = headers.entrySet().stream()
                .filter((it) -> !it.getKey().matches("(?i)accept.*|user-agent"))
                .flatMap((it) -> Stream.of(it.getValue().split("[ ;,\"]")))
                .flatMap((it) -> Stream.concat(Stream.of(it), Stream.of(it.split("="))));
            final URI uri = URI.create(url);
            final Stream<String> ofUrl = Stream.of((uri.getRawPath() + "&" + uri.getRawQuery()).split("[/&]"))
                .map((it) -> it.replaceFirst("^[^=]*=", ""))
                .flatMap((it) -> Stream.of(it, URLDecoder.decode(it, UTF_8)));
            return Stream.concat(ofHeaders, ofUrl).filter((it) -> it.length() >= SECRET_LENGTH_MIN)
                .flatMap((it) -> Stream.of(it, it.replace("/", "\\/"), URLEncoder.encode(it, UTF_8)))
                .sorted(Comparator.comparing(String::length).reversed())
                .reduce(text, (left, secret) -> left.replace(secret, "***"));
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
        headers.put("Idempotency-Key", key);
        if (hasBody)
        {
            headers.put("Content-Type", request.type().isEmpty() ? "text/plain; charset=utf-8" : request.type());
        }
        try
        {
            final HttpReply reply = HTTP.send(request.method(), host.urlOf(request.target()), headers,
                hasBody ? request.body().getBytes(UTF_8) : null);
            return new HostResponse(reply.status(), host.withoutSecrets(reply.text()), "");
        }
        catch (final HttpCaller.LongReply ex)
        {
            return new HostResponse(ex.status, "", "BODY_TOO_LARGE");
        }
        catch (final IOException ex)
        {
            return new HostResponse(0, "", "NO_REPLY");
        }
    }
}
