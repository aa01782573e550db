package io.muster.world.couchbase;

import com.couchbase.client.core.diagnostics.EndpointDiagnostics;
import com.couchbase.client.core.endpoint.EndpointState;
import com.couchbase.client.core.env.PasswordAuthenticator;
import com.couchbase.client.core.error.AmbiguousTimeoutException;
import com.couchbase.client.core.error.AuthenticationFailureException;
import com.couchbase.client.core.error.CasMismatchException;
import com.couchbase.client.core.error.CouchbaseException;
import com.couchbase.client.core.error.DocumentExistsException;
import com.couchbase.client.core.error.DocumentNotFoundException;
import com.couchbase.client.core.error.DurabilityAmbiguousException;
import com.couchbase.client.core.error.DurabilityImpossibleException;
import com.couchbase.client.core.error.DurabilityLevelNotAvailableException;
import com.couchbase.client.core.error.FeatureNotAvailableException;
import com.couchbase.client.core.error.RequestCanceledException;
import com.couchbase.client.core.error.TimeoutException;
import com.couchbase.client.core.error.ValueTooLargeException;
import com.couchbase.client.core.msg.kv.DurabilityLevel;
import com.couchbase.client.core.retry.BestEffortRetryStrategy;
import com.couchbase.client.core.retry.RetryAction;
import com.couchbase.client.core.retry.RetryReason;
import com.couchbase.client.java.Cluster;
import com.couchbase.client.java.ClusterOptions;
import com.couchbase.client.java.Collection;
import com.couchbase.client.java.codec.RawJsonTranscoder;
import com.couchbase.client.java.env.ClusterEnvironment;
import com.couchbase.client.java.kv.GetResult;
import com.couchbase.client.java.kv.InsertOptions;
import com.couchbase.client.java.kv.LookupInSpec;
import com.couchbase.client.java.kv.RemoveOptions;
import com.couchbase.client.java.kv.ReplaceOptions;
import com.fasterxml.jackson.databind.JsonNode;
import io.muster.node.error.ErrorCode;
import io.muster.world.sql.DatabaseException;
import io.muster.world.sql.DatabaseException.Failure;
import io.muster.world.sql.DatabaseUrl;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static io.muster.node.text.PlainJson.JSON;

/**
 * JSON documents in one collection of a bucket, changed only by compare-and-set. Methods block, any thread may
 * call them, and a failure is a {@link DatabaseException}.
 */
public final class CouchbaseBucket implements AutoCloseable
{
    /** The CAS value of a document that does not exist. */
    public static final long ABSENT = 0;

    private static final Duration CLOSE_MAX = Duration.ofSeconds(1);
    /** Lost compare-and-sets after which a request fails as in an outage, and its sender repeats it. */
    private static final int ATTEMPTS_MAX = 64;
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(1);
    /** Requests that {@link #inParallel} has in flight, for all its callers together. */
    private static final int PARALLEL_MAX = 32;
    private static final Set<RetryReason> SERVER_AWAY = EnumSet.of(RetryReason.ENDPOINT_NOT_AVAILABLE,
        RetryReason.NODE_NOT_AVAILABLE, RetryReason.SERVICE_NOT_AVAILABLE, RetryReason.ENDPOINT_CIRCUIT_OPEN);
    /** Attempts to reach a server that is away. Their pauses add up to about 30 ms. */
    private static final int AWAY_ATTEMPTS_MAX = 5;
    /**
     * A silent server is given up when half of the requests in a window time out. Blocked threads send few requests,
     * so in the SDK's window of a minute the earlier successes would outweigh the time-outs.
     */
    private static final Duration BREAKER_WINDOW = Duration.ofSeconds(6);
    private static final int BREAKER_REQUESTS_MIN = 3;
    private static final long SETTLE_NS = TimeUnit.SECONDS.toNanos(5);

    private final ThreadPoolExecutor helpers = new ThreadPoolExecutor(0, PARALLEL_MAX, 1, TimeUnit.MINUTES,
        new SynchronousQueue<>(), Executors.defaultThreadFactory(), (task, full) -> task.run());
    private final DatabaseUrl url;
    private final DurabilityLevel durability;
    private final String user;
    private final Supplier<String> password;
    private final Cluster cluster;
    private final Collection documents;

    private String usedPassword;
    /** The time of the first reply, or null. */
    private volatile Long reachedNs;

    /** @param json null if the document does not exist. */
    public record Versioned(JsonNode json, long cas)
    {
    }

    /**
     * Starts the SDK, which connects in the background, and again after each outage.
     *
     * @throws io.muster.node.error.CodedException DATABASE_URL_INVALID, or DATABASE_PASSWORD_WRONG without a password.
     */
    public CouchbaseBucket(final DatabaseUrl url, final Supplier<String> password)
    {
        final CouchbaseUrl parts = CouchbaseUrl.of(url);
        this.password = password;
        usedPassword = password.get();
        user = parts.user();
        if (usedPassword.isEmpty())
        {
            throw ErrorCode.DATABASE_PASSWORD_WRONG.exception(url + " needs a file with its password");
        }
        this.url = url;
        durability = parts.durability();
        try
        {
            cluster = Cluster.connect(parts.connectionString(),
                ClusterOptions.clusterOptions(user, usedPassword).environment(this::configure));
        }
        catch (final CouchbaseException | IllegalArgumentException ex)
        {
            throw ErrorCode.DATABASE_URL_INVALID.exception(url + " is refused by Couchbase's SDK: " + ex.getMessage());
        }
        documents = cluster.bucket(parts.bucket()).scope(parts.scope()).collection(parts.collection());
    }

    /**
     * The store has statistics of its own, and uses no transactions. A request to a failed server must not wait for
     * its time-out, since it would keep its thread from the requests to the other servers.
     */
    private void configure(final ClusterEnvironment.Builder environment)
    {
        environment.transcoder(RawJsonTranscoder.INSTANCE)
            .ioConfig((io) -> io.kvCircuitBreakerConfig((breaker) -> breaker.enabled(true)
                .rollingWindow(BREAKER_WINDOW).volumeThreshold(BREAKER_REQUESTS_MIN)))
            .retryStrategy((request, reason) -> isSettled() && SERVER_AWAY.contains(reason) &&
                request.context().retryAttempts() >= AWAY_ATTEMPTS_MAX ?
                CompletableFuture.completedFuture(RetryAction.noRetry()) :
                BestEffortRetryStrategy.INSTANCE.shouldRetry(request, reason))
            .transactionsConfig((transactions) -> transactions.cleanupConfig(
                (cleanup) -> cleanup.cleanupClientAttempts(false).cleanupLostAttempts(false)))
            .thresholdLoggingTracerConfig((tracer) -> tracer.enabled(false))
            .loggingMeterConfig((meter) -> meter.enabled(false))
            .orphanReporterConfig((reporter) -> reporter.enabled(false))
            .disableAppTelemetry(true);
    }

    /** After the first reply, the SDK still opens connections to the other servers, which therefore seem away. */
    private boolean isSettled()
    {
        return reachedNs != null && System.nanoTime() - reachedNs > SETTLE_NS;
    }

    /** Gives a rotated password to the SDK, for its further connections. */
    synchronized void followPassword()
    {
        final String present = password.get();
        if (!present.equals(usedPassword))
        {
            usedPassword = present;
            cluster.authenticator(PasswordAuthenticator.create(user, present));
        }
    }

    public Versioned get(final String key)
    {
        return call(() ->
        {
            try
            {
                final GetResult result = documents.get(key);
                return new Versioned(JSON.readTree(result.contentAsBytes()), result.cas());
            }
            catch (final DocumentNotFoundException ex)
            {
                return new Versioned(null, ABSENT);
            }
            catch (final IOException ex)
            {
                throw new DatabaseException(Failure.REJECTED, "the document " + key + " is not JSON", null);
            }
        });
    }

    /** Reads a document from any of its copies, which may be behind. Returns null if no server has it. */
    public JsonNode getFromAnyCopy(final String key)
    {
        try
        {
            return JSON.readTree(documents.getAnyReplica(key).contentAsBytes());
        }
        catch (final CouchbaseException | IOException ex)
        {
            return null;
        }
    }

    /** Returns the documents of some keys in their order, with null for a missing one. */
    public List<JsonNode> getAll(final List<String> keys)
    {
        final JsonNode[] found = new JsonNode[keys.size()];
        inParallel(IntStream.range(0, keys.size())
            .<Runnable>mapToObj((i) -> () -> found[i] = get(keys.get(i)).json()).toList());
        return Arrays.asList(found);
    }

    /** Runs requests side by side, and waits for all of them. After a failure no further request starts. */
    public void inParallel(final List<Runnable> requests)
    {
        final AtomicReference<RuntimeException> failure = new AtomicReference<>();
        final List<CompletableFuture<Void>> running = new ArrayList<>();
        for (int i = 0; i < requests.size() && failure.get() == null; i++)
        {
            final Executor executor = i == requests.size() - 1 ? Runnable::run : helpers;
            running.add(CompletableFuture.runAsync(requests.get(i), executor).exceptionally((error) ->
            {
                failure.compareAndSet(null,
                    error.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(error));
                return null;
            }));
        }
        running.forEach(CompletableFuture::join);
        if (failure.get() != null)
        {
            throw failure.get();
        }
    }

    /** Returns the CAS value of a document without its contents. */
    public long casOf(final String key)
    {
        return call(() ->
        {
            try
            {
                return documents.lookupIn(key, List.of(LookupInSpec.exists("none"))).cas();
            }
            catch (final DocumentNotFoundException ex)
            {
                return ABSENT;
            }
        });
    }

    /** Stores a document unless it has changed since it was read. @return false if it has changed. */
    public boolean set(final String key, final long cas, final JsonNode json)
    {
        return set(key, cas, json, Duration.ZERO);
    }

    /** @param lifetime after which the server deletes the document; zero for no end. */
    public boolean set(final String key, final long cas, final JsonNode json, final Duration lifetime)
    {
        final byte[] bytes = json.toString().getBytes(StandardCharsets.UTF_8);
        return call(() ->
        {
            try
            {
                if (cas == ABSENT)
                {
                    documents.insert(key, bytes, InsertOptions.insertOptions().durability(durability).expiry(lifetime));
                }
                else
                {
                    documents.replace(
                        key, bytes, ReplaceOptions.replaceOptions().cas(cas).durability(durability).expiry(lifetime));
                }
                return true;
            }
            catch (final CasMismatchException | DocumentExistsException | DocumentNotFoundException ex)
            {
                return false;
            }
        });
    }

    /** Stores a document, and replaces an existing one unless that passes the test. */
    public void copy(final String key, final JsonNode json, final Duration lifetime, final Predicate<JsonNode> isDone)
    {
        long expected = ABSENT;
        while (!set(key, expected, json, lifetime))
        {
            final Versioned existing = get(key);
            if (existing.json() != null && isDone.test(existing.json()))
            {
                return;
            }
            expected = existing.cas();
        }
    }

    /** Deletes a document. @return false if it did not exist. */
    public boolean remove(final String key)
    {
        return remove(key, ABSENT);
    }

    /** Deletes a document unless it has changed. @param cas {@link #ABSENT} for any. */
    public boolean remove(final String key, final long cas)
    {
        return call(() ->
        {
            try
            {
                documents.remove(key, RemoveOptions.removeOptions().cas(cas).durability(durability));
                return true;
            }
            catch (final CasMismatchException | DocumentNotFoundException ex)
            {
                return false;
            }
        });
    }

    /**
     * Repeats an attempt until no other writer is in its way.
     *
     * @param subject such as {@code owner 7}, for the message of the failure CONTENDED.
     */
    public static void untilUndisturbed(final String subject, final BooleanSupplier attempt)
    {
        for (int attempts = 1; !attempt.getAsBoolean(); attempts++)
        {
            if (attempts == ATTEMPTS_MAX)
            {
                throw new DatabaseException(Failure.CONTENDED, "other nodes keep changing " + subject, null);
            }
            LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(attempts * PAUSE_NS));
        }
    }

    /** The messages of the SDK's exceptions contain the whole context of a request, so only their types are shown. */
    private <T> T call(final Supplier<T> request)
    {
        try
        {
            final T result = request.get();
            reachedNs = reachedNs != null ? reachedNs : Long.valueOf(System.nanoTime());
            return result;
        }
        catch (final ValueTooLargeException ex)
        {
            throw new DatabaseException(Failure.REJECTED, url + " refuses the size of a document", ex);
        }
        catch (final DurabilityImpossibleException ex)
        {
            throw new DatabaseException(Failure.AWAY, url + " has too few running replicas for durable writes: a " +
                "bucket with 1 replica after a failover, until a rebalance; a bucket with 3 replicas always", ex);
        }
        catch (final AmbiguousTimeoutException | DurabilityAmbiguousException | RequestCanceledException ex)
        {
            throw new DatabaseException(Failure.UNKNOWN, url + " has not confirmed a request" +
                (ex instanceof RequestCanceledException canceled ? " (" + canceled.reason() + ")" : "") +
                causeOfConnection(), ex);
        }
        catch (final CouchbaseException ex)
        {
            throw isLoginRefused() ?
                new DatabaseException(Failure.PASSWORD_WRONG, url + " refuses the user or its password", ex) :
                new DatabaseException(Failure.AWAY, url + (ex instanceof TimeoutException ?
                " does not reply, or the user has no such bucket" : ": " + ex.getClass().getSimpleName()) +
                causeOfConnection(), ex);
        }
    }

    /** True if the cause of a failure is that the server or the bucket lacks the durability level of the URL. */
    static boolean lacksDurability(final DatabaseException error)
    {
        return error.getCause() instanceof FeatureNotAvailableException ||
            error.getCause() instanceof DurabilityLevelNotAvailableException;
    }

    /** Returns why a server cannot be reached, such as a certificate that is not trusted, or an empty text. */
    private String causeOfConnection()
    {
        return endpoints().flatMap((endpoint) -> endpoint.lastConnectAttemptFailure().stream()).findFirst()
            .map((failure) ->
            {
                Throwable cause = failure;
                while (cause.getCause() != null)
                {
                    cause = cause.getCause();
                }
                final String message = String.valueOf(cause.getMessage()).split(" \\{|\\R")[0];
                return "; the last attempt to connect ended with " + cause.getClass().getSimpleName() + ": " + message;
            }).orElse("");
    }

    /** True if at least one server of documents is connected. */
    public boolean hasServer()
    {
        return endpoints().anyMatch((it) -> it.namespace().isPresent() && it.state() == EndpointState.CONNECTED);
    }

    private Stream<EndpointDiagnostics> endpoints()
    {
        return cluster.diagnostics().endpoints().values().stream().flatMap(List::stream);
    }

    /**
     * The SDK repeats a refused login until the request times out. Only a connection without a bucket shows a wrong
     * password, since a server that is still starting refuses the bucket with the same exception.
     */
    private boolean isLoginRefused()
    {
        return endpoints().filter((endpoint) -> endpoint.namespace().isEmpty())
            .map(EndpointDiagnostics::lastConnectAttemptFailure)
            .anyMatch((failure) -> failure.orElse(null) instanceof AuthenticationFailureException);
    }

    @Override
    public void close()
    {
        helpers.shutdown();
        try
        {
            cluster.disconnect(CLOSE_MAX);
        }
        catch (final RuntimeException ignored)
        {
            // The SDK has not ended in time. Its threads are daemons, and no confirmed write depends on them.
        }
    }
}
