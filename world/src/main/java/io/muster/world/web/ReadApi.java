package io.muster.world.web;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.frame.RefusalSentences;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.limit.KeyedRateLimit;
import io.muster.node.limit.RateLimit;
import io.muster.node.log.NodeLog;
import io.muster.node.status.Counters;
import io.muster.node.time.RunTimeout;
import io.muster.world.link.ReadRefusal;
import org.agrona.concurrent.status.AtomicCounter;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Turns requests into replies: rates, the cache, ETags, CORS and refusals. It does no I/O. */
final class ReadApi
{
    /** Reads that run at a time. Further ones get 503, so that web sites cannot fill the queues that players need. */
    static final int READS_MAX = 64;

    private static final int NETWORKS_MAX = 65_536;
    private static final int READ_TIMEOUT_S = 5;
    private static final String METHODS = "GET, HEAD, OPTIONS";
    private static final byte[] NO_BODY = {};

    private final ReadContract contract = new ReadContract();
    private final Map<String, ReadHandler> operations = new HashMap<>(contract.operations());
    private final Semaphore permits = new Semaphore(READS_MAX);
    private final ReadApiSettings settings;
    private final KeyedRateLimit rates;
    private final ReplyCache cache;
    private final BooleanSupplier isServing;
    private final AtomicCounter requests;
    private final AtomicCounter limited;
    private final AtomicCounter failed;

    /** @param isServing true when the master has accepted the databases of this node. */
    ReadApi(
        final ReadApiSettings settings,
        final ReadSources sources,
        final BooleanSupplier isServing,
        final Counters counters)
    {
        this.settings = settings;
        this.isServing = isServing;
        operations.putAll(sources.operations());
        rates = new KeyedRateLimit(
            RateLimit.of(settings.addressRate, Duration.ofSeconds(1), settings.addressBurst), NETWORKS_MAX);
        cache = new ReplyCache(settings.cacheNs);
        requests = counters.counter("read_api_requests_total", "requests to the read API");
        limited = counters.counter("read_api_limited_total", "requests above the rate of their address");
        failed = counters.counter("read_api_failed_total", "requests that got the status 500 or 503");
    }

    /** Returns the reply to a request. The future never fails. */
    CompletableFuture<ReadReply> replyTo(final ReadRequest request, final long nowNs)
    {
        requests.increment();
        return CompletableFuture.completedFuture(request).thenCompose((it) -> route(it, nowNs))
            .exceptionally(this::problemOf).thenApply((reply) -> withCors(request, reply));
    }

    private CompletableFuture<ReadReply> route(final ReadRequest request, final long nowNs)
    {
        final long waitNs = rates.tryTake(request.network(), nowNs);
        if (waitNs > 0)
        {
            limited.increment();
            return CompletableFuture.completedFuture(ReadReply.problem(429, ErrorCode.READ_RATE_LIMITED,
                "an address may send " + settings.addressRate + " requests a second")
                .with("Retry-After", Long.toString(1 + TimeUnit.NANOSECONDS.toSeconds(waitNs - 1))));
        }
        if (request.target() == null)
        {
            throw ErrorCode.READ_INVALID.exception("the request is no valid HTTP, or is too long");
        }
        return switch (request.method())
        {
            case "GET", "HEAD" -> cache.get(contract.callOf(request.target()), nowNs, this::read)
                .thenApply((reply) -> unlessKnown(request, reply));
            case "OPTIONS" -> CompletableFuture.completedFuture(new ReadReply(204, Map.of("Allow", METHODS,
                "Access-Control-Allow-Methods", METHODS, "Access-Control-Allow-Headers", "If-None-Match",
                "Access-Control-Max-Age", "3600"), NO_BODY));
            default -> CompletableFuture.completedFuture(
                ReadReply.problem(405, ErrorCode.READ_PATH_UNKNOWN, "this API only reads").with("Allow", METHODS));
        };
    }

    private CompletableFuture<ReadReply> read(final ReadCall call)
    {
        if (!isServing.getAsBoolean())
        {
            throw ErrorCode.READ_UNAVAILABLE.exception("this node has not joined the cluster yet");
        }
        if (!permits.tryAcquire())
        {
            throw ErrorCode.READ_UNAVAILABLE.exception("too many reads are running");
        }
        final CompletableFuture<ReadReply> reply = CompletableFuture.completedFuture(call)
            .thenCompose(operations.get(call.operation())::read)
            .whenComplete((result, error) -> permits.release())
            .thenApply((result) -> ReadReply.of(result)
            .with("Cache-Control", "public, max-age=" + TimeUnit.NANOSECONDS.toSeconds(settings.cacheNs)));
        return RunTimeout.failAfter(reply, READ_TIMEOUT_S, TimeUnit.SECONDS);
    }

    /** A proxy that compresses a reply makes its ETag weak, so the prefix W/ is ignored. */
    private static ReadReply unlessKnown(final ReadRequest request, final ReadReply reply)
    {
        final boolean isKnown = Stream.of(request.ifNoneMatch().split(",")).map((tag) -> tag.strip().replace("W/", ""))
            .anyMatch((tag) -> tag.equals("*") || tag.equals(reply.headers().get(ReadReply.ETAG)));
        return isKnown ? new ReadReply(304, reply.headers(), NO_BODY) : reply;
    }

    private ReadReply problemOf(final Throwable failure)
    {
        final Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        final CodedException refusal = refusalOf(cause);
        final int status = switch (refusal.error())
        {
            case READ_INVALID -> 400;
            case READ_PATH_UNKNOWN, READ_NOT_FOUND -> 404;
            case READ_UNAVAILABLE -> 503;
            default -> 500;
        };
        final ReadReply problem = ReadReply.problem(
            status, refusal.error(), refusal.getMessage().substring(refusal.error().code().length() + 1));
        if (status >= 500)
        {
            failed.increment();
        }
        return status == 503 ? problem.with("Retry-After", "1") : problem;
    }

    private static CodedException refusalOf(final Throwable cause)
    {
        if (cause instanceof CodedException known)
        {
            return known;
        }
        final RefusalCode code = ReadRefusal.codeOf(cause, RefusalCode.NONE);
        if (code != RefusalCode.NONE)
        {
            return errorOf(code).exception(RefusalSentences.of(code) + " (" + code + ")");
        }
        if (cause instanceof TimeoutException)
        {
            return ErrorCode.READ_UNAVAILABLE.exception("no result within " + READ_TIMEOUT_S + " s");
        }
        System.err.println(NodeLog.withTrace("a request to the read API has failed", cause));
        return ErrorCode.COMMAND_BUG.exception("an unexpected error occurred; the log of the world node contains it");
    }

    private static ErrorCode errorOf(final RefusalCode code)
    {
        return switch (code)
        {
            case OWNER_DELETED, GAME_TYPE_UNKNOWN, GUILD_UNKNOWN, LEADERBOARD_UNKNOWN, SEASON_UNKNOWN ->
                ErrorCode.READ_NOT_FOUND;
            case QUERY_MALFORMED, FIELD_UNKNOWN, QUERY_TOO_DEAR, SCORE_CURSOR_INVALID -> ErrorCode.READ_INVALID;
            default -> ErrorCode.READ_UNAVAILABLE;
        };
    }

    private ReadReply withCors(final ReadRequest request, final ReadReply reply)
    {
        final String allowed = settings.origins.contains("*") ? "*" :
            settings.origins.contains(request.origin()) ? request.origin() : null;
        final ReadReply varying = settings.origins.isEmpty() ? reply : reply.with("Vary", "Origin");
        return allowed == null ? varying : varying.with("Access-Control-Allow-Origin", allowed)
            .with("Access-Control-Expose-Headers", "ETag, Retry-After");
    }
}
