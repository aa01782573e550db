package io.muster.world.account;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.muster.world.couchbase.CouchbaseBucket;
import io.muster.world.couchbase.CouchbaseDue;
import io.muster.world.couchbase.CouchbaseIdentity;
import io.muster.world.couchbase.CouchbaseIds;
import io.muster.world.sql.DatabaseException;
import io.muster.world.sql.DatabaseUrl;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The accounts in Couchbase. One document has all rows of an account, so one compare-and-set commits a transaction.
 * <p>
 * A name or a credential has a claim: a document that points to an account. The claim is written before the commit,
 * and counts only while the account's document has that name or credential. To take over a claim that does not count,
 * a writer first rewrites the document of the claim's account. A commit that is under way there then fails.
 */
final class CouchbaseAccounts implements AccountBackend
{
    private static final int PENDING_PARTS = 4;
    private static final int EXPIRING_PARTS = 4;
    /** Far longer than any request lives. */
    private static final Duration OBSTACLE_LIFETIME = Duration.ofDays(7);

    final List<String> issuers;
    final IntSupplier level;
    final CouchbaseIds all;
    /** The accounts that have ever been banned. */
    final CouchbaseIds banned;
    /** The accounts with a revocation, a rename, an event or a deletion that is not finished. */
    final CouchbaseDue pending;

    /** The accounts that are closed, or have a former address. */
    final CouchbaseDue expiring;

    private final CouchbaseBucket bucket;
    private final CouchbaseIdentity identity;

    CouchbaseAccounts(
        final DatabaseUrl url, final Supplier<String> password, final List<String> issuers, final IntSupplier level)
    {
        this.issuers = issuers;
        this.level = level;
        bucket = new CouchbaseBucket(url, password);
        identity = new CouchbaseIdentity(bucket, url, AccountTables.SCHEMA, level);
        all = new CouchbaseIds(bucket, "accounts", CouchbaseAccounts::partOf);
        banned = new CouchbaseIds(bucket, "banned", CouchbaseAccounts::partOf);
        pending = new CouchbaseDue(bucket, "pending", PENDING_PARTS, new CouchbaseDue.Indexed(AccountDocument::keyOf,
            (json) -> AccountDocument.of(json).hasPendingWork() ? 0 : Long.MAX_VALUE, new AccountDocument().toJson()));
        expiring = new CouchbaseDue(bucket, "expiring", EXPIRING_PARTS, new CouchbaseDue.Indexed(
            AccountDocument::keyOf, (json) -> AccountDocument.of(json).expiryMs(), new AccountDocument().toJson()));
    }

    /** Ids are random, so their highest bits spread them evenly and keep their order. */
    private static int partOf(final long id)
    {
        return (int)Math.min(CouchbaseIds.PARTS, id / (AccountRows.ID_BOUND / CouchbaseIds.PARTS));
    }

    static List<Long> idsAfter(final CouchbaseIds ids, final long id, final int idsMax)
    {
        return ids.from(partOf(id)).filter((it) -> it > id).limit(idsMax).toList();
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
    public void run(final List<AccountTransaction<?>> group, final boolean isWrite)
    {
        group.forEach((transaction) -> CouchbaseBucket.untilUndisturbed("an account", () ->
        {
            final AccountDocuments documents = new AccountDocuments(this, bucket);
            transaction.run(documents);
            return documents.commit();
        }));
    }

    /**
     * Stores a document with its claims and its entries in the indexes.
     *
     * @param holds the keys of held credentials, with their lifetimes.
     * @return false if another transaction was first.
     */
    boolean commit(
        final long id,
        final CouchbaseBucket.Versioned stored,
        final AccountDocument after,
        final Map<String, Duration> holds)
    {
        final AccountDocument before = AccountDocument.of(stored.json());
        if (after.toJson().equals(before.toJson()))
        {
            return true;
        }
        final JsonNode pointer = JsonNodeFactory.instance.objectNode().put("account", id);
        final List<Runnable> preparations = indexEntries(id, before, after);
        holds.forEach((key, lifetime) -> preparations.add(() -> bucket.copy(key, pointer, lifetime, (it) -> false)));
        final Set<String> lost = ConcurrentHashMap.newKeySet();
        beyond(after, before).forEach((key) -> preparations.add(() -> claim(key, pointer, lost)));
        // A claim that is made again after this commit has another CAS value, and stays.
        final Map<String, CouchbaseBucket.Versioned> dropped = new ConcurrentHashMap<>();
        beyond(before, after).forEach((key) -> preparations.add(() -> dropped.put(key, bucket.get(key))));
        formersBeyond(after, before).forEach((key) ->
            preparations.add(() -> bucket.copy(key, pointer, Duration.ZERO, (it) -> false)));
        formersBeyond(before, after).forEach((key) -> preparations.add(() ->
        {
            // Another account may have lost the same credential later.
            final CouchbaseBucket.Versioned found = bucket.get(key);
            if (found.json() != null && found.json().path("account").asLong() == id)
            {
                dropped.put(key, found);
            }
        }));
        bucket.inParallel(preparations);
        if (!lost.isEmpty() || !bucket.set(AccountDocument.keyOf(id), stored.cas(), after.toJson()))
        {
            return false;
        }
        dropped.forEach(this::removeClaim);
        return true;
    }

    private static Stream<String> beyond(final AccountDocument document, final AccountDocument other)
    {
        return document.claims().stream().filter(Predicate.not(other.claims()::contains));
    }

    private static Stream<String> formersBeyond(final AccountDocument document, final AccountDocument other)
    {
        return document.formers.stream().map(AccountRows.FormerRow::digest)
            .filter((digest) -> other.formers.stream().noneMatch((it) -> it.digest().equals(digest)))
            .map(AccountDocument::formerKeyOf);
    }

    private List<Runnable> indexEntries(final long id, final AccountDocument before, final AccountDocument after)
    {
        final List<Runnable> entries = new ArrayList<>();
        if (before.row() == null)
        {
            entries.add(() -> all.add(id));
        }
        if (before.number("ban_until_ms") == 0 && after.number("ban_until_ms") != 0)
        {
            entries.add(() -> banned.add(id));
        }
        if (!before.hasPendingWork() && after.hasPendingWork())
        {
            entries.add(() -> pending.enter(id, 0));
        }
        if (after.expiryMs() < before.expiryMs())
        {
            entries.add(() -> expiring.enter(id, after.expiryMs()));
        }
        return entries;
    }

    /** Writes a claim, also one that points to this account already, so that an earlier reader cannot take it. */
    private void claim(final String key, final JsonNode pointer, final Set<String> lost)
    {
        final CouchbaseBucket.Versioned claim = bucket.get(key);
        final long holder = claim.json() == null ? 0 : claim.json().path("account").asLong();
        final boolean isFree = holder == 0 || holder == pointer.path("account").asLong() || obstruct(holder, key);
        if (!isFree || !bucket.set(key, claim.cas(), pointer))
        {
            lost.add(key);
        }
    }

    /** Makes the commits fail that are under way for an account. @return false if the account has the claim. */
    private boolean obstruct(final long holder, final String claim)
    {
        final CouchbaseBucket.Versioned stored = bucket.get(AccountDocument.keyOf(holder));
        final AccountDocument document = AccountDocument.of(stored.json());
        return !document.claims().contains(claim) && bucket.set(AccountDocument.keyOf(holder), stored.cas(),
            document.toJson(), document.row() == null ? OBSTACLE_LIFETIME : Duration.ZERO);
    }

    private void removeClaim(final String key, final CouchbaseBucket.Versioned claim)
    {
        try
        {
            if (claim.json() != null)
            {
                bucket.remove(key, claim.cas());
            }
        }
        catch (final DatabaseException ignored)
        {
            // The transaction is committed, and the claim no longer counts.
        }
    }

    @Override
    public void close()
    {
        bucket.close();
    }
}
