package io.muster.world.store;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.node.error.ErrorCode;
import io.muster.world.sql.DatabaseException;
import io.muster.world.sql.DatabaseUrl;
import io.muster.world.sql.Schema;

import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntSupplier;

/** The whole store in one bucket of Couchbase. The operations of a group run in parallel, and each commits alone. */
final class CouchbaseBackend implements Backend
{
    private static final String STORE_KEY = "muster:store";
    /** JSON can carry an id below this bound exactly. */
    private static final long ID_BOUND = 1L << 53;
    private static final int WRITERS = 2;
    /** Requests in flight. Each may hold several copies of an owner's document, so these limits also bound the heap. */
    private static final int WRITES_MAX = 16;
    private static final int READS_MAX = 4;

    private final ExecutorService writes =
        Executors.newFixedThreadPool(WRITES_MAX, (task) -> Shard.daemon("store-couchbase-write", task));
    private final ExecutorService reads =
        Executors.newFixedThreadPool(READS_MAX, (task) -> Shard.daemon("store-couchbase-read", task));
    private final DatabaseUrl url;
    private final CouchbaseBucket bucket;
    private final CouchbaseEventQueue events;
    private final CouchbaseDue due;
    private final Schema schema;
    private final IntSupplier level;

    private volatile long id;

    CouchbaseBackend(
        final DatabaseUrl url,
        final String password,
        final EventOutlets outlets,
        final Schema schema,
        final IntSupplier level)
    {
        this.schema = schema;
        this.level = level;
        this.url = url;
        bucket = new CouchbaseBucket(url, password);
        events = new CouchbaseEventQueue(bucket, outlets);
        due = new CouchbaseDue(bucket);
    }

    /** Documents need no migration, but the version keeps older builds out. It rises with that of an SQL shard. */
    private int versionAt(final int featureLevel)
    {
        return 1 + schema.versionAt(featureLevel) - schema.versionAt(Schema.FIRST_LEVEL);
    }

    @Override
    public EventQueue events()
    {
        return events;
    }

    /** Only the first success creates the store, so a bucket that is flushed later does not become an empty store. */
    @Override
    public long open()
    {
        try
        {
            final CouchbaseBucket.Versioned stored = bucket.get(STORE_KEY);
            final JsonNode json = stored.json() != null || id != 0 ? stored.json() : JsonNodeFactory.instance
                .objectNode().put("schema", 1).put("id", new SecureRandom().nextLong(1, ID_BOUND));
            final long found = idOf(json);
            // This write also shows that the bucket offers the durability. If another node is first, its id counts.
            id = bucket.set(STORE_KEY, stored.cas(), json) ? found : idOf(bucket.get(STORE_KEY).json());
            return id;
        }
        catch (final DatabaseException ex)
        {
            throw id == 0 ? atStart(ex) : ex;
        }
    }

    /** Returns a coded exception if waiting does not help. */
    private RuntimeException atStart(final DatabaseException error)
    {
        if (error.failure() == DatabaseException.Failure.PASSWORD_WRONG)
        {
            return ErrorCode.DATABASE_PASSWORD_WRONG.exception(error.getMessage());
        }
        if (CouchbaseBucket.lacksDurability(error))
        {
            return ErrorCode.DURABILITY_UNAVAILABLE.exception(url + " does not offer the durability level");
        }
        return error.isRejected() ? ErrorCode.DATABASE_UNUSABLE.exception(url + ": " + error.getMessage()) : error;
    }

    @Override
    public void check()
    {
        final CouchbaseBucket.Versioned stored = bucket.get(STORE_KEY);
        idOf(stored.json());
        final int dueVersion = versionAt(level.getAsInt());
        if (stored.json().path("schema").asLong() < dueVersion)
        {
            bucket.set(STORE_KEY, stored.cas(), ((ObjectNode)stored.json()).put("schema", dueVersion));
        }
    }

    private long idOf(final JsonNode json)
    {
        if (id != 0 && (json == null || json.path("id").asLong() != id))
        {
            throw ErrorCode.STORE_FOREIGN.exception(url + " no longer holds the store " + id);
        }
        final int newest = versionAt(Integer.MAX_VALUE);
        if (json != null && json.path("schema").asLong() > newest)
        {
            throw ErrorCode.DATABASE_TOO_NEW.exception(url + " has version " + json.get("schema") +
                " of the schema store, and this build knows versions up to " + newest);
        }
        if (json == null || json.path("schema").asLong() < 1 || json.path("id").asLong() < 1)
        {
            throw ErrorCode.DATABASE_UNUSABLE.exception(url + " has other contents in the document " + STORE_KEY);
        }
        return json.get("id").asLong();
    }

    @Override
    public List<Long> dueOwners(final long beforeMs, final int ownersMax)
    {
        return due.find(beforeMs, ownersMax);
    }

    @Override
    public int writers()
    {
        return WRITERS;
    }

    /** After a failure no further operation starts, so an outage costs a group one time-out and not one for each. */
    @Override
    public void run(final List<Operation<?>> group, final boolean isWrite)
    {
        final AtomicBoolean hasFailed = new AtomicBoolean();
        try
        {
            CompletableFuture.allOf(group.stream().map((operation) -> CompletableFuture
                .runAsync(() -> runUnlessFailed(operation, hasFailed), isWrite ? writes : reads))
                .toArray(CompletableFuture<?>[]::new)).get();
        }
        catch (final ExecutionException ex)
        {
            throw ex.getCause() instanceof RuntimeException cause ? cause :
                new DatabaseException(DatabaseException.Failure.UNKNOWN, ex.getCause().toString(), ex);
        }
        catch (final RejectedExecutionException ex)
        {
            throw new DatabaseException(DatabaseException.Failure.UNKNOWN, "the store is closed", ex);
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            throw new DatabaseException(DatabaseException.Failure.UNKNOWN, "the store is closing", ex);
        }
    }

    private void runUnlessFailed(final Operation<?> operation, final AtomicBoolean hasFailed)
    {
        try
        {
            if (!hasFailed.get())
            {
                new CouchbaseOwner(bucket, events, operation).run();
            }
        }
        catch (final RuntimeException ex)
        {
            hasFailed.set(true);
            throw ex;
        }
    }

    @Override
    public void close()
    {
        writes.shutdownNow();
        reads.shutdownNow();
        bucket.close();
    }
}
