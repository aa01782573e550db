package io.muster.world.store;

import io.muster.codecs.Keyword;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.StoreLimits;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The rules of a read, and those by which a seat becomes the holder of the documents. */
final class ReadOperation extends Operation<OwnerState>
{
    /** So many balances are read without a need, which saves most calls of services a second run. */
    private static final int UNNAMED_BALANCES_MAX = 128;

    /** A collection with so many documents is read whole, for the same reason. */
    static final int UNNAMED_DOCUMENTS_MAX = 64;

    private final Read read;
    private final long fence;
    private final boolean isNoted;
    private final Set<Long> collections;
    private final long holderLostAfterMs;

    private boolean isHolderLost;

    ReadOperation(final Read read, final long holderLostAfterMs)
    {
        super(read.owner(), read.fence() == 0 ? Kind.READ : Kind.LOAD);
        this.read = read;
        fence = read.fence();
        isNoted = fence != 0 && read.collections() != null && read.collections().contains(StoreLimits.SERVICES);
        collections = read.collections() == null ? null : read.collections().stream()
            .filter((it) -> Keyword.isKeyword(it) && !(isNoted && it == StoreLimits.SERVICES))
            .collect(Collectors.toSet());
        this.holderLostAfterMs = holderLostAfterMs;
    }

    @Override
    OwnerQuery query()
    {
        return query(OwnerHead.NEW);
    }

    @Override
    OwnerQuery query(final OwnerHead head)
    {
        return new OwnerQuery(fence == 0 ? List.of() : List.of(fence), Set.of(), collections,
            readsAllBalances(head) ? null : read.assets(), 0, 0, null,
            head.usage().documents() > UNNAMED_DOCUMENTS_MAX ? read.names() : Map.of());
    }

    private boolean readsAllBalances(final OwnerHead head)
    {
        return read.assets() == null || head.usage().balances() <= UNNAMED_BALANCES_MAX;
    }

    @Override
    OwnerChanges apply(final OwnerRows rows)
    {
        final OwnerHead.Holder holder = rows.head.holder();
        isHolderLost = false;
        if (rows.head.isErased())
        {
            result = OwnerState.refused(RefusalCode.OWNER_DELETED);
            return null;
        }
        if (fence == 0 || fence == holder.fence())
        {
            result = stateOf(rows);
            return null;
        }
        // A load that the seat's own release has overtaken must not make a holder, since no other release follows.
        if (fence < holder.fence() || rows.marks.containsKey(fence))
        {
            result = OwnerState.refused(RefusalCode.SEAT_FENCED);
            return null;
        }
        if (holder.isHeld() && !holder.isLost(nowMs, reachableSinceMs, holderLostAfterMs))
        {
            result = OwnerState.refused(RefusalCode.SAVE_PENDING);
            return holder.waitingSinceMs() != 0 ? null : OwnerChanges.of(rows.head.with(holder.awaited(nowMs)), null);
        }
        isHolderLost = holder.isHeld();
        result = stateOf(rows);
        return new OwnerChanges(rows.head.with(new OwnerHead.Holder(fence, true, 0)), null,
            isNoted ? HeldCollections.noteOf(fence, collections, read.readOnly()) : Map.of(), Map.of(), List.of(),
            null);
    }

    private OwnerState stateOf(final OwnerRows rows)
    {
        final Set<Long> partial = rows.documents.size() <= UNNAMED_DOCUMENTS_MAX ? Set.of() : read.names().keySet()
            .stream().filter((it) -> rows.documents.keySet().stream().filter((key) -> key.collection() == it).count() >
            UNNAMED_DOCUMENTS_MAX).collect(Collectors.toSet());
        final List<Document> documents = new ArrayList<>();
        rows.documents.forEach((key, row) ->
        {
            if (partial.contains(key.collection()) ? read.names().get(key.collection()).contains(key.name()) :
                collections == null || collections.contains(key.collection()))
            {
                documents.add(new Document(key.collection(), key.name(), row.version(), row.contents()));
            }
        });
        documents.sort(Document.ORDER);
        final Map<String, Long> balances = new TreeMap<>();
        (readsAllBalances(rows.head) ? rows.balances.keySet() : read.assets())
            .forEach((asset) -> balances.computeIfAbsent(asset, rows.balances::get));
        return new OwnerState(RefusalCode.NONE, balances, documents, rows.head.entries(), readsAllBalances(rows.head),
            balancesMax() - rows.head.usage().balances(), partial);
    }

    /** True if this load has taken the documents from a holder that never released them. */
    boolean isHolderLost()
    {
        return isHolderLost;
    }

    @Override
    String resultName()
    {
        return isHolderLost ? "holder_lost" :
            result.code() == RefusalCode.NONE ? "done" : result.code().name().toLowerCase(Locale.ROOT);
    }

    @Override
    boolean repeats(final Operation<?> earlier, final boolean isLastAndWaiting)
    {
        return isLastAndWaiting && earlier instanceof ReadOperation other && other.read.equals(read);
    }

    @Override
    void fail(final RefusalCode code)
    {
        future.complete(OwnerState.refused(RefusalCode.STORE_AWAY));
    }
}
