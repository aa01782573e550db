package io.muster.master.engine.operation;

import io.muster.codecs.OperationKind;
import io.muster.codecs.OperationState;
import io.muster.codecs.RefusalCode;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.charset.StandardCharsets;

import static io.muster.master.engine.operation.OperationDirectory.BEGAN_MS;
import static io.muster.master.engine.operation.OperationDirectory.ID;

/** Continues the audit over a restore. No entry of a log does this. */
public final class RestoredAudit
{
    private static final long IDS_SKIPPED_MIN = 1_000_000;

    private final OperationDirectory operations;
    private final Slab slab;
    /** The first id after the restore point. */
    private final long firstLaterId;
    private long nextId;

    /** @param operations at the restore point, at a level with {@code LOSSLESS_TABLES}, since ids get gaps. */
    public RestoredAudit(final OperationDirectory operations)
    {
        this.operations = operations;
        slab = operations.slab();
        firstLaterId = operations.table().nextId();
        nextId = firstLaterId;
    }

    /** True if another audit has an operation of this one, and so is of the same cluster. */
    public boolean overlaps(final OperationDirectory other)
    {
        for (int slot = slab.next(0); slot != Slab.NONE; slot = slab.next(slot + 1))
        {
            final int same = other.find(slab.get(slot, ID));
            if (same != Slab.NONE && other.slab().get(same, BEGAN_MS) == slab.get(slot, BEGAN_MS))
            {
                return true;
            }
        }
        return false;
    }

    /** Takes the operations that have begun or ended after the restore point from another audit of the cluster. */
    public void addLater(final OperationDirectory later)
    {
        final Slab source = later.slab();
        for (int slot = source.next(0); slot != Slab.NONE; slot = source.next(slot + 1))
        {
            final int own = operations.find(source.get(slot, ID));
            if (own == Slab.NONE && source.get(slot, ID) >= firstLaterId)
            {
                copy(later, slot);
            }
            else if (own != Slab.NONE && isInterrupted(own) && !later.isActive(slot) &&
                source.get(slot, BEGAN_MS) == slab.get(own, BEGAN_MS))
            {
                operations.remove(own);
                copy(later, slot);
            }
        }
        nextId = Math.max(nextId, later.table().nextId());
    }

    private void copy(final OperationDirectory later, final int source)
    {
        operations.table().restoreNextId(later.slab().get(source, ID));
        final int copy = operations.open();
        for (int at = 0; at < slab.blockBytes(); at += Long.BYTES)
        {
            slab.putLong(copy, at, later.slab().getLong(source, at));
        }
        // The restore has undone the change, so a request with its key must not count as a repetition.
        slab.put(copy, OperationDirectory.KEY, 0);
        operations.link(copy);
        operations.games().copy(copy, later.games(), source);
    }

    /** A drain of the backup is a part of the restored state of its node, and the masters continue it. */
    private boolean isInterrupted(final int operation)
    {
        return operations.isActive(operation) &&
            (operations.kindOf(operation) != OperationKind.DRAIN || slab.get(operation, ID) >= firstLaterId);
    }

    /**
     * Ends the interrupted operations, and records the restore.
     * <p>
     * The lost cluster may have given out ids that no audit here has. So one id is skipped for each millisecond since
     * the backup, which also keeps two restores of one backup apart.
     *
     * @param backupId of the operation that has made the backup, or 0.
     * @param backupMs the epoch time of the end of the backup.
     */
    public void finish(
        final long backupId, final long backupMs, final String by, final String parameters, final long nowMs)
    {
        for (int slot = slab.next(0); slot != Slab.NONE; slot = slab.next(slot + 1))
        {
            if (isInterrupted(slot))
            {
                final boolean isDone = slab.get(slot, ID) == backupId;
                putText(slot, OperationDirectory.PHASE, isDone ? "the restored backup" : "interrupted by a restore");
                operations.end(slot, isDone ? OperationState.DONE : OperationState.CANCELLED, RefusalCode.NONE,
                    isDone ? backupMs : nowMs);
            }
        }

        operations.table().restoreNextId(nextId + IDS_SKIPPED_MIN + Math.max(0, nowMs - backupMs));
        final int restore = operations.open();
        slab.put(restore, OperationDirectory.KIND, OperationKind.RESTORE.value());
        slab.put(restore, OperationDirectory.STATE, OperationState.RUNNING.value());
        slab.put(restore, BEGAN_MS, nowMs);
        putText(restore, OperationDirectory.REQUESTED_BY, by);
        putText(restore, OperationDirectory.PARAMETERS, parameters);
        operations.link(restore);
        operations.end(restore, OperationState.DONE, RefusalCode.NONE, nowMs);
    }

    private void putText(final int operation, final Field field, final String text)
    {
        final UnsafeBuffer bytes = new UnsafeBuffer(text.getBytes(StandardCharsets.UTF_8));
        slab.putText(operation, field, bytes, 0, bytes.capacity());
    }

    /** Returns the id of the newest running backup, or 0. At the end of a backup's log, that is the backup itself. */
    public static long runningBackupOf(final OperationDirectory audit)
    {
        long id = 0;
        for (int it = audit.first(OperationState.RUNNING); it != Slab.NONE; it = audit.next(it))
        {
            id = Math.max(id, audit.kindOf(it) == OperationKind.BACKUP ? audit.slab().get(it, ID) : 0);
        }
        return id;
    }
}
