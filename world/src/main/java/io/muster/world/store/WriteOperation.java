package io.muster.world.store;

import io.muster.codecs.ChangeKind;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.WriteResult;
import io.muster.codecs.world.Owners;
import io.muster.codecs.world.StoreLimits;
import io.muster.codecs.world.Writers;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/** The rules for the id and the fence of a write. {@link WriteDraft} has those for its changes. */
final class WriteOperation extends Operation<WriteOutcome>
{
    private static final int CHANGE_BYTES = 128;

    private final Write write;
    private final long digest;
    private final long holderLostAfterMs;
    private final RefusalCode formCode;
    private final Set<DocumentKey> documents = new HashSet<>();
    private final Set<String> assets = new HashSet<>();

    /** The collections that a seat may watch. Empty for the write of a seat, since a later seat fences that write. */
    private final Set<Long> watchable = new HashSet<>();

    WriteOperation(final Write write, final long holderLostAfterMs)
    {
        super(write.owner(), Kind.WRITE);
        this.write = write;
        this.holderLostAfterMs = holderLostAfterMs;
        digest = digestOf(write);
        formCode = write.changes().size() > StoreLimits.CHANGES_MAX ?
            RefusalCode.WRITE_MALFORMED : WriteDraft.checkForm(write.changes());
        for (final Change change : formCode == RefusalCode.NONE ? write.changes() : List.<Change>of())
        {
            if (change.kind() == ChangeKind.ADD)
            {
                assets.add(change.name());
            }
            else
            {
                documents.add(new DocumentKey(change.collection(), change.name()));
                if (write.fence() == 0 && Owners.isAccount(owner) && OwnerHead.Usage.counts(change.collection()))
                {
                    watchable.add(change.collection());
                }
            }
        }
    }

    /** Marks store the digest, so it must never change. It detects mistakes, and two checksums suffice for that. */
    private static long digestOf(final Write write)
    {
        final CRC32 high = new CRC32();
        final CRC32C low = new CRC32C();
        for (final Change change : write.changes())
        {
            final byte[] name = change.name().getBytes(StandardCharsets.UTF_8);
            // A move and an addition are equal, since a world node of 0.3 makes a guild's transfer by additions.
            final long collection = change.kind() == ChangeKind.ADD ? 0 : change.collection();
            final byte[] fields = ByteBuffer.allocate(5 * Long.BYTES).putLong(change.kind().value())
                .putLong(collection).putLong(change.expectedVersion()).putLong(change.delta())
                .putInt(name.length).putInt(change.contents().length).array();
            for (final byte[] part : List.of(fields, name, change.contents()))
            {
                high.update(part);
                low.update(part);
            }
        }
        return high.getValue() << Integer.SIZE | low.getValue();
    }

    @Override
    OwnerQuery query()
    {
        final List<Long> writers =
            write.guard() == null ? List.of(write.writer()) : List.of(write.writer(), Writers.ofWatchingSeats());
        return new OwnerQuery(
            writers, documents, watchable.isEmpty() ? Set.of() : Set.of(StoreLimits.SERVICES), assets, 0, 0, null);
    }

    @Override
    OwnerChanges apply(final OwnerRows rows)
    {
        final Mark last = rows.marks.get(write.writer());
        if (rows.head.isErased() || write.owner() < 1 || write.number() < 1)
        {
            result = WriteOutcome.refused(
                rows.head.isErased() ? RefusalCode.OWNER_DELETED : RefusalCode.WRITE_MALFORMED);
            return null;
        }
        if (last != null && write.number() <= last.number())
        {
            return repeat(rows, last);
        }

        if (write.followsSeat() && isAhead(rows.head, last))
        {
            result = WriteOutcome.refused(RefusalCode.STORE_OLDER);
            return null;
        }
        final RefusalCode refusal = refusalOf(rows);
        final OwnerHead.Holder holder =
            refusal == RefusalCode.SAVE_PENDING ? rows.head.holder().awaited(nowMs) : holderAfter(rows.head.holder());
        if (refusal == RefusalCode.SAVE_PENDING && nowMs < write.guard().waitUntilMs())
        {
            result = new WriteOutcome(WriteResult.UNKNOWN, refusal, 0, Map.of());
            return OwnerChanges.of(rows.head.with(holder), null);
        }
        final WriteDraft draft = new WriteDraft(rows, write.instanceId(), nowMs);
        final RefusalCode code = refusal != RefusalCode.NONE ? refusal :
            draft.apply(write.changes(), Mark.isPlayer(write.writer()), balancesMax());
        final long version = code == RefusalCode.NONE ? draft.storedVersion() : 0;
        final Mark mark = new Mark(write.writer(), write.number(), digest, code, version, nowMs);
        final OwnerChanges changes =
            code == RefusalCode.NONE ? draft.changes(holder, mark) : OwnerChanges.of(rows.head.with(holder), mark);
        result = new WriteOutcome(resultOf(code), code, version, balancesOf(rows, changes.balances()),
            changes.head().entries(), isOfSeat(rows.head), HeldCollections.watchesAny(rows, watchable));
        return changes;
    }

    /** After a restore, a spool has the latest writes of a seat, but not those since the backup. */
    private boolean isAhead(final OwnerHead head, final Mark last)
    {
        return last != null ? write.number() > last.number() + 1 :
            write.number() > 1 || write.fence() > head.holder().fence();
    }

    private RefusalCode refusalOf(final OwnerRows rows)
    {
        if (formCode != RefusalCode.NONE || isFenced(rows.head))
        {
            return formCode != RefusalCode.NONE ? formCode : RefusalCode.SEAT_FENCED;
        }
        return write.guard() == null || rows.head.holder().isLost(nowMs, reachableSinceMs, holderLostAfterMs) ?
            RefusalCode.NONE : write.guard().refusalOf(rows);
    }

    private boolean isOfSeat(final OwnerHead head)
    {
        return head.holder().isHeld() && head.holder().fence() == write.fence();
    }

    private OwnerChanges repeat(final OwnerRows rows, final Mark last)
    {
        final boolean isLast = write.number() == last.number();
        if (isLast && digest != last.digest())
        {
            result = WriteOutcome.refused(RefusalCode.WRITE_DIVERGED);
            return null;
        }
        final RefusalCode code = isLast ? last.code() : RefusalCode.NONE;
        result = new WriteOutcome(code == RefusalCode.NONE ? WriteResult.DUPLICATE : resultOf(code), code,
            isLast ? last.version() : StoreLimits.VERSION_FORGOTTEN, balancesOf(rows, Map.of()),
            rows.head.entries(), isOfSeat(rows.head), HeldCollections.watchesAny(rows, watchable));
        return write.isRelease() ? OwnerChanges.of(rows.head.with(holderAfter(rows.head.holder())), null) : null;
    }

    /** A seat that has released the documents may still write them until a later seat or a call uses them. */
    private boolean isFenced(final OwnerHead head)
    {
        return write.fence() != 0 && (write.fence() != head.holder().fence() || head.holder().isOvertaken()) &&
            documents.stream().anyMatch((it) -> it.collection() != StoreLimits.SERVICES);
    }

    private OwnerHead.Holder holderAfter(final OwnerHead.Holder holder)
    {
        if (write.fence() != holder.fence() || !holder.isHeld())
        {
            return holder;
        }
        return new OwnerHead.Holder(
            holder.fence(), !write.isRelease(), write.isRelease() || holder.waitingSinceMs() == 0 ? 0 : nowMs);
    }

    private static WriteResult resultOf(final RefusalCode code)
    {
        return switch (code)
        {
            case NONE -> WriteResult.STORED;
            case VERSION_CONFLICT -> WriteResult.CONFLICT;
            case SEAT_FENCED -> WriteResult.FENCED;
            default -> WriteResult.REFUSED;
        };
    }

    private Map<String, Long> balancesOf(final OwnerRows rows, final Map<String, Long> changed)
    {
        final Map<String, Long> balances = new TreeMap<>();
        assets.forEach((it) -> balances.put(it, changed.getOrDefault(it, rows.balances.getOrDefault(it, 0L))));
        return balances;
    }

    @Override
    String resultName()
    {
        return result.result().name().toLowerCase(Locale.ROOT);
    }

    @Override
    int bytes()
    {
        int bytes = 0;
        for (final Change change : write.changes())
        {
            bytes += CHANGE_BYTES + change.contents().length;
        }
        return bytes;
    }

    @Override
    boolean repeats(final Operation<?> earlier, final boolean isLastAndWaiting)
    {
        return earlier instanceof WriteOperation other && other.write.writer() == write.writer() &&
            other.write.number() == write.number() && other.digest == digest &&
            other.write.isRelease() == write.isRelease() && other.write.followsSeat() == write.followsSeat();
    }

    @Override
    void fail(final RefusalCode code)
    {
        future.complete(code == RefusalCode.STORE_AWAY ? WriteOutcome.UNKNOWN : WriteOutcome.refused(code));
    }
}
