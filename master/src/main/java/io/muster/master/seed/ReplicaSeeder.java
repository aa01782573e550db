package io.muster.master.seed;

import io.aeron.Aeron;
import io.aeron.cluster.ClusterBackup;
import io.aeron.cluster.NodeStateFile;
import io.aeron.cluster.RecordingLog;
import io.muster.master.recording.RecordingLayout;
import io.muster.node.disk.DurableFiles;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.settings.MasterMembers.Member;
import org.agrona.IoUtil;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Fills the disk of a replica that has no log, or one that the others can no longer continue. It waits until the leader
 * commits further entries, for which a quorum does not need this replica. Then it copies the leader's snapshot and log.
 * Finally it declines to vote in the next term, because its earlier votes are unknown.
 */
public final class ReplicaSeeder
{
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(50);
    /** Votes are rare and must survive a power failure. */
    private static final int SYNC_LEVEL = 1;
    private static final String UNFINISHED = "seed-unfinished";
    private static final String SET_ASIDE = "set-aside";

    private final SeedSettings settings;
    private final PeerStatusReader others;
    private final Function<Member, ClusterBackup.Context> backupOf;
    private final Consumer<String> warnings;
    private PeerStatus firstSeen;
    private long firstSeenNs;

    /**
     * @param backupOf creates the context of a backup from a replica.
     * @param warnings receives an error code and a sentence for the operator.
     */
    public ReplicaSeeder(
        final SeedSettings settings,
        final Function<Member, ClusterBackup.Context> backupOf,
        final Consumer<String> warnings)
    {
        this.settings = settings;
        this.backupOf = backupOf;
        this.warnings = warnings;
        others = new PeerStatusReader(settings.others(), settings.key());
    }

    /** True if this disk has no log. Deletes the files of an interrupted copy. */
    public boolean isEmpty()
    {
        if (Files.exists(unfinished()))
        {
            IoUtil.delete(settings.archiveDir(), true);
            IoUtil.delete(settings.clusterDir(), true);
        }
        if (!new File(settings.clusterDir(), RecordingLog.RECORDING_LOG_FILE_NAME).exists())
        {
            return true;
        }
        try (RecordingLog log = new RecordingLog(settings.clusterDir(), false))
        {
            // A replica that was killed soon after its first start may have a log that is not listed yet.
            return log.entries().isEmpty() && !(hasVotes() && RecordingLayout.lastLog(settings.archiveDir()) != null);
        }
        catch (final RuntimeException unreadable)
        {
            // There are files, and opening them later reports the error.
            return false;
        }
    }

    /** True if this disk has or had a log. Then this replica never belongs to a new cluster. */
    public boolean hadLog()
    {
        return Files.exists(unfinished()) || !isEmpty();
    }

    /**
     * Checks that earlier votes can be read. Without them this replica could vote twice in a term.
     *
     * @throws RuntimeException if there are votes that cannot be read.
     */
    public void checkVotes()
    {
        if (hasVotes())
        {
            try
            {
                openVotes().close();
            }
            catch (final IOException ex)
            {
                throw new UncheckedIOException(ex);
            }
        }
    }

    private boolean hasVotes()
    {
        return new File(settings.clusterDir(), NodeStateFile.FILENAME).exists();
    }

    /**
     * True if this replica has its votes and has never recorded a log, so that nothing is lost. It was stopped during
     * the first election of a new cluster. If it waited for a leader, and another one did too, none would be elected.
     */
    private boolean isComplete()
    {
        return hasVotes() && !Files.exists(unfinished()) && RecordingLayout.lastLog(settings.archiveDir()) == null;
    }

    /** True if the leader has purged the entries that would continue this replica's log. */
    public boolean isLogBehind(final long logEnd)
    {
        return isPossible() && leader(others.readAll()).map((it) -> it.logStart() > logEnd).orElse(false);
    }

    /**
     * Refuses to join a leader with another history. Its log would replace this one.
     *
     * @param historyId of this replica's log; 0 if the log does not have one yet.
     * @throws CodedException HISTORY_DIFFERS.
     */
    public void checkHistory(final long historyId)
    {
        leader(isPossible() ? others.readAll() : List.of())
            .filter((it) -> historyId != 0 && it.historyId() != 0 && it.historyId() != historyId)
            .ifPresent((it) ->
            {
                throw ErrorCode.HISTORY_DIFFERS.exception("the data in " + settings.dir() + " have the history " +
                    Long.toHexString(historyId) + ", and the leader, member " + it.member().memberId() +
                    ", has the history " + Long.toHexString(it.historyId()));
            });
    }

    /** True if the others are reachable by their status pages and can form a quorum without this replica. */
    public boolean isPossible()
    {
        return settings.isPossible() && others.count() >= settings.quorum();
    }

    /**
     * Moves this replica's files aside, once the others have a leader and thus everything that was committed. No
     * archive may use the files during the call.
     */
    public void moveAside(final ErrorCode error, final String reason)
    {
        final Path aside = settings.dir().resolve(SET_ASIDE);
        warnings.accept(
            error.code() + " " + reason + "; once the others have a leader, the files here are moved to " + aside);
        awaitLeader(false);
        try
        {
            IoUtil.delete(aside.toFile(), true);
            DurableFiles.createDirectories(aside);
            beginUnfinished();
            for (final File part : List.of(settings.clusterDir(), settings.archiveDir()))
            {
                if (part.exists())
                {
                    DurableFiles.rename(part.toPath(), aside.resolve(part.getName()));
                }
            }
        }
        catch (final IOException ex)
        {
            throw new CodedException(
                ErrorCode.DIRECTORY_UNWRITABLE, "cannot move the files to " + aside + ": " + ex, ex);
        }
    }

    /**
     * Copies the log of the leader, or returns if the cluster is new or this replica lacks nothing. The archive must
     * be running.
     *
     * @throws CodedException COPY_STALLED if the copy makes no progress.
     */
    public void seed()
    {
        if (!isPossible() || isComplete())
        {
            return;
        }
        awaitLeader(!Files.exists(unfinished())).ifPresent(this::seedFrom);
    }

    /** @return a leader that commits without this replica, or nothing if the cluster is new. */
    private Optional<PeerStatus> awaitLeader(final boolean mayBeNew)
    {
        final long startNs = System.nanoTime();
        boolean isReported = false;
        while (true)
        {
            final List<PeerStatus> pages = others.readAll();
            final Optional<PeerStatus> leader = leader(pages);
            if (leader.isPresent())
            {
                if (hasCommitted(leader.get()))
                {
                    return leader;
                }
            }
            else if (!mayBeNew || pages.stream().anyMatch(PeerStatus::hasLog))
            {
                isReported = isReported || warnWaiting();
            }
            else if (isNewCluster(pages.size(), System.nanoTime() - startNs))
            {
                return Optional.empty();
            }
            LockSupport.parkNanos(POLL_NS);
        }
    }

    /** True if no replica has a log. A replica that does not respond is waited for as long as in an election. */
    private boolean isNewCluster(final int answered, final long waitedNs)
    {
        return answered == others.count() ||
            answered + 1 >= settings.quorum() && waitedNs > settings.canvassNs();
    }

    private boolean warnWaiting()
    {
        warnings.accept(ErrorCode.WAITING_FOR_LEADER.code() +
            " this cluster had a log, but this disk has none that can be" +
            " continued, and there is no leader; this replica joins once the others have one, because its earlier" +
            " votes and acknowledgements may be lost");
        return true;
    }

    private static Optional<PeerStatus> leader(final List<PeerStatus> pages)
    {
        return pages.stream().filter(PeerStatus::isLeader).max(Comparator.comparingLong(PeerStatus::term));
    }

    /**
     * True if the leader has committed entries in its term for a while after it was first seen, and its newest snapshot
     * can be copied.
     */
    private boolean hasCommitted(final PeerStatus leader)
    {
        final long nowNs = System.nanoTime();
        if (!leader.hasSameTermAs(firstSeen))
        {
            firstSeen = leader;
            firstSeenNs = nowNs;
        }
        return nowNs - firstSeenNs > settings.leaderCommitNs() && leader.logStart() >= 0 &&
            !leader.isWritingSnapshot() &&
            leader.commitPosition() > firstSeen.commitPosition();
    }

    private void seedFrom(final PeerStatus leader)
    {
        try
        {
            beginUnfinished();
            if (leader.logStart() > 0)
            {
                warnings.accept(ErrorCode.COPIED_FROM_LEADER.code() +
                    " this disk has no log that the others can continue; " +
                    "copying the newest snapshot and the log since from member " + leader.member().memberId());
                new LogCopier(settings.archiveDir()).run(
                    backupOf.apply(leader.member()), (copied) -> copied >= leader.commitPosition());
            }
            refuseVotesUpTo(leader.term() + 1);
            DurableFiles.sync(settings.clusterDir().toPath());
            DurableFiles.delete(unfinished());
        }
        catch (final IOException ex)
        {
            throw new CodedException(
                ErrorCode.DIRECTORY_UNWRITABLE, "cannot write in " + settings.dir() + ": " + ex, ex);
        }
    }

    private void refuseVotesUpTo(final long term) throws IOException
    {
        DurableFiles.createDirectories(settings.clusterDir().toPath());
        try (NodeStateFile votes = openVotes())
        {
            votes.proposeMaxCandidateTermId(term, Aeron.NULL_VALUE, System.currentTimeMillis());
        }
    }

    private NodeStateFile openVotes() throws IOException
    {
        return new NodeStateFile(settings.clusterDir(), true, SYNC_LEVEL);
    }

    private void beginUnfinished() throws IOException
    {
        if (!Files.exists(unfinished()))
        {
            DurableFiles.overwrite(unfinished(), "");
        }
    }

    private Path unfinished()
    {
        return settings.dir().resolve(UNFINISHED);
    }
}
