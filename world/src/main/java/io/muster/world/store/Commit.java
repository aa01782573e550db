package io.muster.world.store;

import io.muster.codecs.ChangeKind;
import io.muster.codecs.world.StoreLimits;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Changes of one owner that are applied only if what was read before is unchanged. Unlike a {@link Write}, a commit
 * that fails leaves no trace, so its sender can read again and decide anew.
 *
 * @param callId        for the ledger, or 0.
 * @param receipt       or null.
 * @param maySeatBeLost true if the account has no seat, so that a silent holder may be given up.
 * @param isOfPlayer    true if the player learns of the changes from its reply.
 * @param followers     are applied in their order with this commit, all or none. Only their calls, changes and receipts
 *                      count. Each has a new receipt of this commit's list, or none if this commit has none.
 */
public record Commit(
    long owner,
    long callId,
    Reads reads,
    List<Change> changes,
    Receipt receipt,
    boolean maySeatBeLost,
    boolean isOfPlayer,
    List<Commit> followers)
{
    /**
     * The reads on which a commit relies.
     *
     * @param documents      with their versions, or {@link StoreLimits#ABSENT}.
     * @param collections    those that have no other documents, and whose documents have their contents here.
     * @param hasAllBalances true if the owner has no other balances.
     */
    public record Reads(
        List<Document> documents, Set<Long> collections, Map<String, Long> balances, boolean hasAllBalances)
    {
        public static final Reads NONE = new Reads(List.of(), Set.of(), Map.of(), false);

        /** Fails each commit, unless its receipt exists. */
        public static final Reads IMPOSSIBLE = new Reads(List.of(), Set.of(), Map.of("", -1L), false);

        public static Reads of(final Document document)
        {
            return new Reads(List.of(document), Set.of(), Map.of(), false);
        }
    }

    /** The entry of a list by which a repeat is recognised, and which is appended with the changes. */
    public record Receipt(String list, Retention retention, NewEntry entry)
    {
    }

    /** Creates a commit without followers. */
    public Commit(
        final long owner, final long callId, final Reads reads, final List<Change> changes, final Receipt receipt,
        final boolean maySeatBeLost, final boolean isOfPlayer)
    {
        this(owner, callId, reads, changes, receipt, maySeatBeLost, isOfPlayer, List.of());
    }

    /** Returns this commit and its followers. */
    Stream<Commit> chain()
    {
        return Stream.concat(Stream.of(this), followers.stream());
    }

    /** Returns a commit whose changes have their own conditions, if any. */
    public static Commit of(final long owner, final Change... changes)
    {
        return of(owner, List.of(changes));
    }

    public static Commit of(final long owner, final List<Change> changes)
    {
        return new Commit(owner, 0, Reads.NONE, changes, null, false, false);
    }

    public Commit relyingOn(final Reads newReads)
    {
        return new Commit(owner, callId, newReads, changes, receipt, maySeatBeLost, isOfPlayer);
    }

    /** Returns commits of one owner as one, which relies on some reads. */
    public static Commit ofAll(final Reads reads, final List<Commit> all)
    {
        final Commit first = all.getFirst();
        return new Commit(
            first.owner, first.callId, reads, first.changes, first.receipt, false, false, all.subList(1, all.size()));
    }

    /** Returns the changes of this commit and its followers. */
    public List<Change> allChanges()
    {
        return followers.isEmpty() ? changes : chain().flatMap((it) -> it.changes.stream()).toList();
    }

    public Commit with(final Receipt newReceipt)
    {
        return new Commit(owner, callId, reads, changes, newReceipt, maySeatBeLost, isOfPlayer);
    }

    /** Returns the number of entries that the ledger gets. */
    public int entries()
    {
        return (int)allChanges().stream().filter((it) -> it.kind() == ChangeKind.ADD && it.delta() != 0).count();
    }
}
