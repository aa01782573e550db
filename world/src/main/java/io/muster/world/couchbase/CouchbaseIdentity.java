package io.muster.world.couchbase;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.node.error.ErrorCode;
import io.muster.world.sql.DatabaseException;
import io.muster.world.sql.DatabaseUrl;
import io.muster.world.sql.Schema;

import java.security.SecureRandom;
import java.util.function.IntSupplier;

/** The document with the random id and the version of the store, or of the accounts. */
public final class CouchbaseIdentity
{
    /** JSON can carry an id below this bound exactly. */
    private static final long ID_BOUND = 1L << 53;

    private final CouchbaseBucket bucket;
    private final DatabaseUrl url;
    private final Schema schema;
    private final IntSupplier level;
    private final String key;

    private volatile long id;
    private volatile boolean isIndexed;

    public CouchbaseIdentity(
        final CouchbaseBucket bucket, final DatabaseUrl url, final Schema schema, final IntSupplier level)
    {
        this.bucket = bucket;
        this.url = url;
        this.schema = schema;
        this.level = level;
        key = "muster:" + schema.name();
    }

    /** Documents need no migration, but the version keeps older builds out. It rises with that of an SQL database. */
    private int versionAt(final int featureLevel)
    {
        return 1 + schema.versionAt(featureLevel) - schema.versionAt(Schema.FIRST_LEVEL);
    }

    /** False for a store that release 0.3 has begun, whose indexes lack the owners that nobody has written since. */
    public boolean isIndexed()
    {
        return isIndexed;
    }

    /**
     * Returns the id. Only the first success creates one, so a bucket that is flushed later does not become empty data.
     *
     * @throws io.muster.node.error.CodedException if waiting does not help.
     */
    public long open()
    {
        bucket.followPassword();
        try
        {
            final CouchbaseBucket.Versioned stored = bucket.get(key);
            final JsonNode json = stored.json() != null || id != 0 ? stored.json() : JsonNodeFactory.instance
                .objectNode().put("schema", 1).put("id", new SecureRandom().nextLong(1, ID_BOUND))
                .put("isIndexed", true);
            idOf(json);
            // This write also shows that the bucket offers the durability. If another node is first, its id counts.
            return adopt(bucket.set(key, stored.cas(), json) ? json : bucket.get(key).json());
        }
        catch (final DatabaseException ex)
        {
            if (id == 0)
            {
                refuseIfLasting(ex);
            }
            // The other servers can serve while that of this document is away, and all can while replicas are missing.
            final JsonNode copy = id == 0 && bucket.hasServer() ? bucket.getFromAnyCopy(key) : null;
            if (copy == null && (id == 0 || !bucket.hasServer()))
            {
                throw ex;
            }
            return copy == null ? id : adopt(copy);
        }
    }

    private long adopt(final JsonNode json)
    {
        id = idOf(json);
        isIndexed = json.path("isIndexed").asBoolean();
        return id;
    }

    private void refuseIfLasting(final DatabaseException error)
    {
        if (error.failure() == DatabaseException.Failure.PASSWORD_WRONG)
        {
            throw ErrorCode.DATABASE_PASSWORD_WRONG.exception(error.getMessage());
        }
        if (CouchbaseBucket.lacksDurability(error))
        {
            throw ErrorCode.DURABILITY_UNAVAILABLE.exception(url + " does not offer the durability level");
        }
        if (error.isRejected())
        {
            throw ErrorCode.DATABASE_UNUSABLE.exception(url + ": " + error.getMessage());
        }
    }

    /** Throws like {@link #open} if all servers are away or hold other data, and raises the version when it is due. */
    public void check()
    {
        bucket.followPassword();
        try
        {
            final CouchbaseBucket.Versioned stored = bucket.get(key);
            idOf(stored.json());
            final int dueVersion = versionAt(level.getAsInt());
            if (stored.json().path("schema").asLong() < dueVersion)
            {
                bucket.set(key, stored.cas(), ((ObjectNode)stored.json()).put("schema", dueVersion));
            }
        }
        catch (final DatabaseException ex)
        {
            if (!bucket.hasServer())
            {
                throw ex;
            }
        }
    }

    private long idOf(final JsonNode json)
    {
        if (id != 0 && (json == null || json.path("id").asLong() != id))
        {
            throw ErrorCode.STORE_FOREIGN.exception(url + " no longer holds the " + schema.name() + " " + id);
        }
        final int newest = versionAt(Integer.MAX_VALUE);
        if (json != null && json.path("schema").asLong() > newest)
        {
            throw ErrorCode.DATABASE_TOO_NEW.exception(url + " has version " + json.get("schema") +
                " of the schema " + schema.name() + ", and this build knows versions up to " + newest);
        }
        if (json == null || json.path("schema").asLong() < 1 || json.path("id").asLong() < 1)
        {
            throw ErrorCode.DATABASE_UNUSABLE.exception(url + " has other contents in the document " + key);
        }
        return json.get("id").asLong();
    }
}
