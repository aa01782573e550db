package io.muster.world.store;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.codecs.world.SlotTable;
import io.muster.world.couchbase.CouchbaseBucket;
import io.muster.world.couchbase.CouchbaseDue;
import io.muster.world.couchbase.CouchbaseIdentity;
import io.muster.world.couchbase.CouchbaseIds;
import io.muster.world.sql.DatabaseException;
import io.muster.world.sql.DatabaseUrl;
import io.muster.world.sql.Schema;

import java.util.List;
import java.util.Objects;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/** The whole store in one bucket of Couchbase. Each operation commits alone, and fails alone with its server. */
final class CouchbaseBackend implements Backend
{
    /** Requests in flight. Each may hold several copies of an owner's document, so these limits also bound the heap. */
    private static final int WRITERS = 16;
    private static final int READERS = 4;
    private static final int DUE_PARTS = 256;
    /** A node visits a part in each call of {@link #purge}, and so all of them in three hours. */
    private static final int EXPIRY_PARTS = 1_024;
    private static final int PURGED_MAX = 4_096;

    final CouchbaseBucket bucket;
    final CouchbaseEventQueue events;
    /** The owners with timers or other work of services. */
    final CouchbaseDue due;
    /** The owners whose documents hold entries of lists that expire. */
    final CouchbaseDue expiring;
    /** The owners with a ledger. */
    final CouchbaseIds holders;

    private final CouchbaseIdentity identity;

    CouchbaseBackend(
        final DatabaseUrl url,
        final Supplier<String> password,
        final EventOutlets outlets,
        final Schema schema,
        final IntSupplier level)
    {
        bucket = new CouchbaseBucket(url, password);
        identity = new CouchbaseIdentity(bucket, url, schema, level);
        events = new CouchbaseEventQueue(bucket, outlets);
        due = new CouchbaseDue(bucket, "due", DUE_PARTS, new CouchbaseDue.Indexed(CouchbaseOwner::keyOf,
            (json) -> DueNames.firstMsOf(OwnerJson.rowsOf(json).documents), CouchbaseOwner.empty()));
        expiring = new CouchbaseDue(bucket, "expiring", EXPIRY_PARTS,
            new CouchbaseDue.Indexed(CouchbaseOwner::keyOf, CouchbaseOwner::purgeMsOf, CouchbaseOwner.empty()));
        holders = new CouchbaseIds(bucket, "holders", (owner) -> SlotTable.slotOf(owner) % CouchbaseIds.PARTS);
    }

    @Override
    public EventQueue events()
    {
        return events;
    }

    @Override
    public long open()
    {
        return identity.open();
    }

    @Override
    public void check()
    {
        identity.check();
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

    @Override
    public int readers()
    {
        return READERS;
    }

    @Override
    public boolean isDistributed()
    {
        return true;
    }

    @Override
    public void run(final List<Operation<?>> group, final boolean isWrite)
    {
        group.forEach((operation) -> new CouchbaseOwner(this, operation).run());
    }

    /** The server expires whole documents, and so not the entries that an owner's document holds. */
    @Override
    public void purge(final int slot, final long nowMs)
    {
        try
        {
            expiring.findIn(slot, nowMs + 1, PURGED_MAX)
                .forEach((owner) -> CouchbaseOwner.purge(bucket, owner, nowMs));
        }
        catch (final DatabaseException ignored)
        {
            // The owners stay in the index for the next round, and the other servers must go on.
        }
    }

    /** A page of the ledger never changes, so each owner's document with its pages is a snapshot of that owner. */
    LedgerAudit audit()
    {
        final LedgerAuditor auditor = new LedgerAuditor();
        final List<Runnable> audits = holders.from(0).<Runnable>map((owner) -> () ->
        {
            final JsonNode json = bucket.get(CouchbaseOwner.keyOf(owner)).json();
            final OwnerRows rows = json == null ? new OwnerRows() : OwnerJson.rowsOf(json);
            if (json != null && !rows.head.isErased())
            {
                auditor.audit(owner, rows, LongStream.range(0, json.required("pages").asLong())
                    .mapToObj((page) -> bucket.get(CouchbaseOwner.pageKeyOf(owner, page)).json())
                    .filter(Objects::nonNull).flatMap((page) -> OwnerJson.entriesOf(page).stream()));
            }
        }).toList();
        bucket.inParallel(audits);
        return auditor.result(identity.isIndexed());
    }

    @Override
    public void close()
    {
        bucket.close();
    }
}
