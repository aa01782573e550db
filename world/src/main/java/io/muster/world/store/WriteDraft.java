package io.muster.world.store;

import io.muster.codecs.ChangeKind;
import io.muster.codecs.Keyword;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.StoreLimits;
import io.muster.game.limit.AccountLimits;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Applies the changes of one write in their order, beside the owner's rows, so that a refusal leaves nothing. */
final class WriteDraft
{
    private final Map<DocumentKey, DocumentRow> documents = new HashMap<>();
    private final Map<String, Long> balances = new HashMap<>();
    private final List<LedgerEntry> entries = new ArrayList<>();
    private final OwnerRows rows;
    private final long nowMs;

    private OwnerHead.Usage usage;
    private long instanceId;
    private long nextVersion;
    private long storedVersion;

    WriteDraft(final OwnerRows rows, final long instanceId, final long nowMs)
    {
        this.rows = rows;
        this.instanceId = instanceId;
        this.nowMs = nowMs;
        usage = rows.head.usage();
        nextVersion = rows.head.version() + 1;
    }

    /** Goes on with a further write, whose documents get a higher version. */
    WriteDraft next(final long newInstanceId)
    {
        instanceId = newInstanceId;
        nextVersion++;
        return this;
    }

    /** Returns the refusal that does not depend on the owner's rows, or NONE. */
    static RefusalCode checkForm(final List<Change> changes)
    {
        for (final Change change : changes)
        {
            final boolean isValid = switch (change.kind())
            {
                case PUT, DELETE, CHECK ->
                    Keyword.isKeyword(change.collection()) && change.expectedVersion() >= StoreLimits.ANY_VERSION;
                case ADD -> isText(reasonOf(change));
                default -> false;
            };
            if (!isValid || change.name().isEmpty() || !isText(change.name()))
            {
                return RefusalCode.WRITE_MALFORMED;
            }
            if (change.contents().length > StoreLimits.DOCUMENT_BYTES_MAX)
            {
                return RefusalCode.DOCUMENT_TOO_LARGE;
            }
        }
        return RefusalCode.NONE;
    }

    /** PostgreSQL cannot store the character 0, and no database can store half of a surrogate pair. */
    private static boolean isText(final String text)
    {
        final byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return bytes.length <= StoreLimits.NAME_BYTES_MAX && text.indexOf(0) < 0 &&
            new String(bytes, StandardCharsets.UTF_8).equals(text);
    }

    private static String reasonOf(final Change change)
    {
        return new String(change.contents(), StandardCharsets.UTF_8);
    }

    /** Applies well-formed changes. @return the first refusal, or NONE. */
    RefusalCode apply(final List<Change> changes, final boolean isOfPlayer, final int balancesMax)
    {
        for (final Change change : changes)
        {
            final RefusalCode code = change.kind() == ChangeKind.ADD ? add(change) : putOrDelete(change);
            if (code != RefusalCode.NONE)
            {
                return code;
            }
        }
        final boolean isTooMuchForPlayer = isOfPlayer && usage.takesReserve(rows.head.usage());
        return isTooMuchForPlayer ||
            AccountLimits.isOverfull(usage.documents(), usage.bytes(), balancesMax - usage.balances()) ?
            RefusalCode.OWNER_FULL : RefusalCode.NONE;
    }

    private RefusalCode add(final Change change)
    {
        final long before = balances.getOrDefault(change.name(), rows.balances.getOrDefault(change.name(), 0L));
        final RefusalCode code = RefusalCode.valueOf(AccountLimits.refusalOf(before, change.delta()));
        if (code == RefusalCode.NONE && change.delta() != 0)
        {
            final long after = before + change.delta();
            balances.put(change.name(), after);
            usage = usage.plus(0, 0, Long.signum(after) - Long.signum(before));
            entries.add(new LedgerEntry(rows.head.entries() + entries.size() + 1, nowMs, change.name(), change.delta(),
                after, change.counterAccount(), reasonOf(change), instanceId));
        }
        return code;
    }

    private RefusalCode putOrDelete(final Change change)
    {
        final DocumentKey key = new DocumentKey(change.collection(), change.name());
        final DocumentRow before = documents.getOrDefault(key, rows.documents.get(key));
        if (change.expectedVersion() != StoreLimits.ANY_VERSION &&
            change.expectedVersion() != (before == null ? StoreLimits.ABSENT : before.version()))
        {
            return RefusalCode.VERSION_CONFLICT;
        }
        if (before != null && change.kind() != ChangeKind.CHECK)
        {
            count(change, -1, -before.length());
            documents.put(key, null);
        }
        if (change.kind() == ChangeKind.PUT)
        {
            storedVersion = nextVersion;
            count(change, 1, change.contents().length);
            documents.put(key, new DocumentRow(storedVersion, change.contents().length, change.contents()));
        }
        return RefusalCode.NONE;
    }

    /** A rating or a friend that 25af58f2 has counted stays in the usage, with the size that it had then. */
    private void count(final Change change, final int moreDocuments, final int moreBytes)
    {
        if (OwnerHead.Usage.counts(change.collection()))
        {
            usage = usage.plus(moreDocuments, moreBytes, 0);
        }
    }

    /** Returns the version of the stored documents, or 0 if the write stores none. */
    long storedVersion()
    {
        return storedVersion;
    }

    OwnerChanges changes(final OwnerHead.Holder holder, final Mark mark)
    {
        final OwnerHead head = new OwnerHead(
            Math.max(rows.head.version(), storedVersion), rows.head.entries() + entries.size(), usage, holder, false);
        return new OwnerChanges(head, mark, documents, balances, entries, null);
    }
}
