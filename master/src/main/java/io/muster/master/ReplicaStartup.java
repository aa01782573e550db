package io.muster.master;

import io.aeron.archive.client.AeronArchive;
import io.muster.master.conversion.DataCopy;
import io.muster.master.conversion.OldLog;
import io.muster.master.engine.Engine;
import io.muster.master.recording.RecordedMessageReader;
import io.muster.master.recording.RecordingLayout;
import io.muster.master.recovery.InvalidatedSnapshots;
import io.muster.master.recovery.Recovery;
import io.muster.master.recovery.ReplicaCompaction;
import io.muster.master.recovery.RestoredState;
import io.muster.master.recovery.TornFrameRepair;
import io.muster.master.seed.ReplicaSeeder;
import io.muster.master.seed.SeedSettings;
import io.muster.master.settings.EngineSettingsParser;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.log.NodeLog;
import org.agrona.concurrent.status.AtomicCounter;

import java.io.File;
import java.security.SecureRandom;
import java.util.List;
import java.util.function.Consumer;

/**
 * The startup sequence of a replica before it joins the cluster: opens the log and restores the engine from it. A log
 * that is missing, corrupt or too old is moved aside and replaced by a copy from the other replicas.
 */
final class ReplicaStartup
{
    private final MasterSettings settings;
    private final Replica replica;
    private final AtomicCounter snapshotsRefused;
    private final Consumer<String> warnings;
    private final ReplicaSeeder seeder;
    private final InvalidatedSnapshots invalidatedSnapshots;
    private final ReplicaCompaction compaction;
    private long trustedPosition;
    private boolean isSeeded;

    /** @param warnings receives an error code and a sentence for the operator. */
    ReplicaStartup(
        final MasterSettings settings,
        final Replica replica,
        final AtomicCounter snapshotsRefused,
        final Consumer<String> warnings)
    {
        this.settings = settings;
        this.replica = replica;
        this.snapshotsRefused = snapshotsRefused;
        this.warnings = warnings;
        invalidatedSnapshots = new InvalidatedSnapshots(settings.dir);
        compaction = new ReplicaCompaction(settings.clusterDir(), settings.archiveDir());
        trustedPosition = invalidatedSnapshots.lastValidPosition();
        seeder = new ReplicaSeeder(
            new SeedSettings(
                settings.members,
                settings.member.memberId(),
                settings.dir,
                settings.isStatusAtMemberPort(),
                settings.canvassTimeoutNs,
                settings.leaderTimeoutNs,
                settings.status.key()),
            replica::backupContext,
            warnings);
    }

    /** True if this disk has a log or once had one. Call it before anything else changes the files. */
    boolean hadLog()
    {
        return seeder.hadLog();
    }

    /**
     * Launches the archive and restores the engine from its recordings.
     *
     * @throws CodedException if the files cannot be used and no other replica can supply a copy.
     */
    RestoredState recover()
    {
        try
        {
            openLog();
        }
        catch (final RuntimeException unreadable)
        {
            replaceLog(unreadable, ErrorCode.BUG);
        }
        final RestoredState restored = restoreOrReplaceLog();
        seeder.checkHistory(restored.engine().settings().clusterId());
        invalidatedSnapshots.clear(!isSeeded);
        return restored;
    }

    /** Copies the files of a log that the leader is going to convert. The archive records nothing before the join. */
    void copyIfOld(final RestoredState restored)
    {
        final File archiveDir = settings.archiveDir();
        if (OldLog.isOld(
            restored, RecordingLayout.lastLog(archiveDir), new RecordedMessageReader(archiveDir, settings.checksum())))
        {
            DataCopy.make(settings.dir,
                List.of(archiveDir.getName(), settings.clusterDir().getName(), "versions", "engine.conf"), warnings);
        }
    }

    private RestoredState restoreOrReplaceLog()
    {
        try
        {
            return restore();
        }
        catch (final CodedException refusal)
        {
            replaceLog(refusal, ErrorCode.STATE_LOST, ErrorCode.FILES_CORRUPT);
            return restore();
        }
    }

    /** Aeron reports unreadable files with unspecific exceptions, which {@link CodedException#of} maps to BUG. */
    private void replaceLog(final RuntimeException refusal, final ErrorCode... errors)
    {
        final CodedException reason = CodedException.of(refusal);
        if (!seeder.isPossible() || !List.of(errors).contains(reason.error()))
        {
            throw refusal;
        }
        if (reason.error() == ErrorCode.BUG)
        {
            warnings.accept(NodeLog.withTrace(reason.getMessage(), refusal));
            replaceLog(ErrorCode.FILES_CORRUPT, "the log cannot be opened, for the unknown cause above");
        }
        else
        {
            replaceLog(ErrorCode.FILES_CORRUPT, reason.getMessage().replace(ErrorCode.FILES_CORRUPT.code() + " ", ""));
        }
    }

    private void openLog()
    {
        final boolean isEmpty = seeder.isEmpty();
        seeder.checkVotes();
        new TornFrameRepair(settings.archiveDir(), settings.checksum(), warnings).repair();
        compaction.deleteOldErrorLogs();
        compaction.compactCatalog();
        replica.launchArchive();
        if (isEmpty)
        {
            seedLog();
            return;
        }
        // No checksum covers the length of a frame, so only the witnesses find a flipped bit there.
        if (invalidatedSnapshots.isRepeated() && seeder.isPossible())
        {
            replaceLog(ErrorCode.FILES_CORRUPT, "the other replicas have twice contradicted the result of this log");
            return;
        }
        final long logEnd = logEnd();
        if (seeder.isLogBehind(logEnd))
        {
            checkHistory();
            replaceLog(ErrorCode.LOG_BEHIND,
                "the log on this disk ends at position " + logEnd + ", before the first position of the leader's log");
        }
    }

    /** Refuses to move files aside that belong to another cluster. */
    private void checkHistory()
    {
        final RestoredState own;
        try
        {
            own = restore();
        }
        catch (final CodedException unusable)
        {
            return; // Such files do not name their cluster, and moving them aside loses nothing.
        }
        seeder.checkHistory(own.engine().settings().clusterId());
    }

    private void replaceLog(final ErrorCode error, final String reason)
    {
        replica.closeArchive();
        seeder.moveAside(error, reason);
        replica.launchArchive();
        seedLog();
    }

    /** Snapshots copied from the other replicas are valid at any position. */
    private void seedLog()
    {
        trustedPosition = Long.MAX_VALUE;
        isSeeded = true;
        seeder.seed();
    }

    private long logEnd()
    {
        try (AeronArchive archive = replica.connectArchive())
        {
            return Recovery.logEnd(settings.clusterDir(), archive);
        }
    }

    private RestoredState restore()
    {
        try (AeronArchive archive = replica.connectArchive())
        {
            final RestoredState restored = new Recovery(
                settings.clusterDir(),
                settings.archiveDir(),
                settings.checksum(),
                () -> new Engine(EngineSettingsParser.initialOf(settings.dir), new SecureRandom().nextLong()),
                (refusal) ->
                {
                    snapshotsRefused.increment();
                    warnings.accept(refusal);
                }).restore(archive, trustedPosition);
            compaction.compactRecordingLog(RecordingLayout.all(archive));
            return restored;
        }
    }
}
