package io.muster.replay.restore;

import io.muster.codecs.Capability;
import io.muster.master.engine.Engine;
import io.muster.master.engine.operation.OperationDirectory;
import io.muster.master.engine.operation.RestoredAudit;
import io.muster.master.recording.ReplicaFiles;
import io.muster.operations.operate.OperationRequest;
import io.muster.replay.state.ReplayedMaster;

import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;

/** Brings the operations after a restore point into its audit, from each log on this machine that has them. */
public final class LaterAudit
{
    private LaterAudit()
    {
    }

    /**
     * @param masters    the directories that the restore sets aside, if they exist.
     * @param parameters of the restore, for its own entry.
     */
    public static void apply(
        final RestorePoint point,
        final Path backup,
        final List<Path> masters,
        final String parameters,
        final PrintWriter out)
    {
        final Engine engine = point.engine();
        if (!engine.settings().level().has(Capability.LOSSLESS_TABLES))
        {
            return;
        }

        final RestoredAudit audit = new RestoredAudit(engine.operations());
        final OperationDirectory ofBackup = point.entriesLost() == 0 ? engine.operations() :
            replay(backup, out).operations();
        final long backupId = RestoredAudit.runningBackupOf(ofBackup);
        audit.addLater(ofBackup);
        for (final Path dir : masters.stream().filter((it) -> Files.exists(it.resolve("archive"))).toList())
        {
            try
            {
                final Engine later = replay(dir, out);
                if (later.settings().clusterId() == engine.settings().clusterId() || audit.overlaps(later.operations()))
                {
                    audit.addLater(later.operations());
                    out.println("Keeps     the audit of " + dir);
                }
            }
            catch (final RuntimeException damage)
            {
                out.println("Lacks     the audit of " + dir + ": " + damage.getMessage());
            }
        }
        audit.finish(backupId, point.lastTimeMs(), OperationRequest.operator(), parameters, System.currentTimeMillis());
    }

    /** Replays as far as possible. Damage, or an entry that stops the engine, may be the reason of the restore. */
    private static Engine replay(final Path dir, final PrintWriter out)
    {
        try (ReplayedMaster replay = new ReplayedMaster(ReplicaFiles.open(dir), UnaryOperator.identity()).salvage())
        {
            String failure;
            try
            {
                replay.seek(replay.lastPosition());
                failure = replay.corruption();
            }
            catch (final RuntimeException ex)
            {
                failure = ex.toString();
            }
            if (failure != null)
            {
                out.println("Lacks     the audit of " + dir + " after position " + replay.position() + ": " + failure);
            }
            return replay.engine();
        }
    }
}
