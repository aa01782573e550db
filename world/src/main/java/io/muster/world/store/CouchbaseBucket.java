package io.muster.world.store;

import com.couchbase.client.core.diagnostics.EndpointDiagnostics;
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
import com.fasterxml.jackson.databind.ObjectMapper;
import io.muster.node.error.ErrorCode;
import io.muster.world.sql.DatabaseException;
import io.muster.world.sql.DatabaseException.Failure;
import io.muster.world.sql.DatabaseUrl;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * JSON documents in the default collection of a bucket, changed only by compare-and-set. Methods block, any thread may
 * call them, and a failure is a {@link DatabaseException}.
 */
final class CouchbaseBucket implements AutoCloseable
{
    /** The CAS value of a document that does not exist. */
    static final long ABSENT = 0;

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration CLOSE_MAX = Duration.ofSeconds(1);

    private final DatabaseUrl url;
    private final DurabilityLevel durability;
    private final Cluster cluster;
    private final Collection documents;

    /** @param json null if the document does not exist. */
    record Versioned(JsonNode json, long cas)
    {
    }

    /**
     * Starts the SDK, which connects in the background, and again after each outage.
     *
     * @throws io.muster.node.error.CodedException DATABASE_URL_INVALID, or DATABASE_PASSWORD_WRONG without a password.
     */
    CouchbaseBucket(final DatabaseUrl url, final String password)
    {
        final CouchbaseUrl parts = CouchbaseUrl.of(url);
        if (password.isEmpty())
        {
            throw ErrorCode.DATABASE_PASSWORD_WRONG.exception(url + " needs a password in store.passwordFile");
        }
        this.url = url;
        durability = parts.durability();
        try
        {
            cluster = Cluster.connect(parts.connectionString(),
                ClusterOptions.clusterOptions(parts.user(), password).environment(CouchbaseBucket::configure));
        }
        catch (final CouchbaseException | IllegalArgumentException ex)
        {
            throw ErrorCode.DATABASE_URL_INVALID.exception(url + " is refused by Couchbase's SDK: " + ex.getMessage());
        }
        documents = cluster.bucket(parts.bucket()).defaultCollection();
    }

    /** The store has statistics of its own, and uses no transactions. */
    private static void configure(final ClusterEnvironment.Builder environment)
    {
        environment.transcoder(RawJsonTranscoder.INSTANCE)
            .transactionsConfig((transactions) -> transactions.cleanupConfig(
                (cleanup) -> cleanup.cleanupClientAttempts(false).cleanupLostAttempts(false)))
            .thresholdLoggingTracerConfig((tracer) -> tracer.enabled(false))
            .loggingMeterConfig((meter) -> meter.enabled(false))
            .orphanReporterConfig((reporter) -> reporter.enabled(false))
            .disableAppTelemetry(true);
    }

    Versioned get(final String key)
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

    /** Returns the CAS value of a document without its contents. */
    long casOf(final String key)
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
    boolean set(final String key, final long cas, final JsonNode json)
    {
        return set(key, cas, json, Duration.ZERO);
    }

    /** @param lifetime after which the server deletes the document; zero for no end. */
    boolean set(final String key, final long cas, final JsonNode json, final Duration lifetime)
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
    void copy(final String key, final JsonNode json, final Duration lifetime, final Predicate<JsonNode> isDone)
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
    boolean remove(final String key)
    {
        return call(() ->
        {
            try
            {
                documents.remove(key, RemoveOptions.removeOptions().durability(durability));
                return true;
            }
            catch (final DocumentNotFoundException ex)
            {
                return false;
            }
        });
    }

    /** The messages of the SDK's exceptions contain the whole context of a request, so only their types are shown. */
    private <T> T call(final Supplier<T> request)
    {
        try
        {
            return request.get();
        }
        catch (final ValueTooLargeException ex)
        {
            throw new DatabaseException(Failure.REJECTED, url + " refuses the size of a document", ex);
        }
        catch (final DurabilityImpossibleException ex)
        {
            throw new DatabaseException(Failure.AWAY, url + " has too few running replicas for its durability", ex);
        }
        catch (final AmbiguousTimeoutException | DurabilityAmbiguousException | RequestCanceledException ex)
        {
            throw new DatabaseException(Failure.UNKNOWN, url + " has not confirmed a request", ex);
        }
        catch (final CouchbaseException ex)
        {
            throw isLoginRefused() ?
                new DatabaseException(Failure.PASSWORD_WRONG, url + " refuses the user or its password", ex) :
                new DatabaseException(Failure.AWAY, url + (ex instanceof TimeoutException ?
                " does not reply, or the user has no such bucket" : ": " + ex.getClass().getSimpleName()), ex);
        }
    }

    /** True if the cause of a failure is that the server or the bucket lacks the durability level of the URL. */
    static boolean lacksDurability(final DatabaseException error)
    {
        return error.getCause() instanceof FeatureNotAvailableException ||
            error.getCause() instanceof DurabilityLevelNotAvailableException;
    }

    /**
     * The SDK repeats a refused login until the request times out. Only a connection without a bucket shows a wrong
     * password, since a server that is still starting refuses the bucket with the same exception.
     */
    private boolean isLoginRefused()
    {
        return cluster.diagnostics().endpoints().values().stream().flatMap(List::stream)
            .filter((endpoint) -> endpoint.namespace().isEmpty())
            .map(EndpointDiagnostics::lastConnectAttemptFailure)
            .anyMatch((failure) -> failure.orElse(null) instanceof AuthenticationFailureException);
    }

    @Override
    public void close()
    {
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
