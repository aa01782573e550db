package io.muster.master.engine;

import io.muster.codecs.RefusalCode;
import io.muster.master.engine.command.ApplyResult;
import io.muster.master.engine.command.StateMachine;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.log.RefusalCounts;
import io.muster.master.engine.operation.LeaderChange;
import io.muster.master.engine.operation.OperationCommands;
import io.muster.master.engine.operation.OperationDirectory;
import io.muster.master.engine.operation.OperationReply;
import io.muster.master.engine.settings.ClusterSettings;
import io.muster.master.engine.settings.EngineSettings;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.slab.Hash64;
import io.muster.master.engine.snapshot.SnapshotException;
import io.muster.master.engine.snapshot.SnapshotReader;
import io.muster.master.engine.snapshot.SnapshotSink;
import io.muster.master.engine.snapshot.SnapshotWriter;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.Tables;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The master's state machine: a pure function of its log. It uses no clock, no I/O and no randomness. One thread owns
 * it.
 */
public final class Engine
{
    /** Correlation id of the cluster timer that triggers {@link #tick}. */
    public static final long TICK_TIMER_ID = 1;

    /** Maximum length of a query's result, in bytes. */
    public static final int RESULT_BYTES_MAX = 2048;

    private static final long IDS_SKIPPED = 1_000_000;
    private static final int FIRST_VERSION_WITH_MAILBOXES = 2;

    private final LogClock clock;
    private final RefusalCounts refusals = new RefusalCounts();
    private final Directories directories;
    private final SettingsCommands settingsCommands;
    private final KeyCommands keyCommands;
    private final LevelCommands levelCommands;
    private final OperationCommands operationCommands;
    private final OperationDirectory operations;
    private final LeaderChange leaderChange;
    private final StateMachine stateMachine;
    private final QueryHandler answers;
    private final NodeView nodes;
    private SnapshotReader snapshot;

    /** @param settings in force until the log has its own; equal on all replicas. */
    public Engine(final EngineSettings settings)
    {
        this(settings, FeatureLevel.NEWEST);
    }

    private Engine(final EngineSettings settings, final int supportedLevel)
    {
        clock = new LogClock(settings.silenceMaxMs());
        directories = new Directories(settings, supportedLevel);
        operations = new OperationDirectory(directories.tables());
        stateMachine = new StateMachine(directories, operations, clock, refusals);
        settingsCommands = new SettingsCommands(directories, stateMachine, clock);
        keyCommands = new KeyCommands(stateMachine);
        levelCommands = new LevelCommands(directories);
        operationCommands = new OperationCommands(operations, stateMachine.drains(), clock, stateMachine::remove);
        leaderChange = new LeaderChange(operations);
        answers = new QueryHandler(directories, clock);
        nodes = new NodeView(directories.nodes(), clock);
        directories.tables().restoreLevel(FeatureLevel.FIRST);
    }

    /**
     * Creates an engine that is protected against names with colliding hashes.
     *
     * @param settings equal on all replicas.
     * @param nameSeed a secret seed for the hashes of names, which no result depends on.
     */
    public Engine(final EngineSettings settings, final long nameSeed)
    {
        this(settings, nameSeed, FeatureLevel.NEWEST);
    }

    /**
     * Creates an engine like one of another build, for simulations.
     *
     * @param supportedLevel the highest feature level of that build.
     */
    public Engine(final EngineSettings settings, final long nameSeed, final int supportedLevel)
    {
        this(settings, supportedLevel);
        directories.users().seedNames(nameSeed);
    }

    /**
     * Applies one message from the log, header first: a CommandBatch, or an operator's ChangeSettings, RevokeKeys,
     * RaiseFeatureLevel, BeginOperation, UpdateOperation or CancelOperation. Malformed bytes change nothing and never
     * throw.
     *
     * @param timestampMs of the log entry.
     * @param position    of the log after this entry.
     * @return the result. If it {@link ApplyResult#isRefused()}, the node gets LinkRefused.
     * @throws io.muster.master.engine.settings.LaterLevelException if the log requires a later build from here on. Then
     *                                                              nothing was changed.
     */
    public ApplyResult apply(
        final long timestampMs, final long position, final DirectBuffer buffer, final int offset, final int length)
    {
        final FeatureLevel level = directories.settings().level();
        final ApplyResult outcome = level.isOlder() ?
            applyConverted(timestampMs, position, level.entry(), 0, level.convertEntry(buffer, offset, length)) :
            applyConverted(timestampMs, position, buffer, offset, length);
        if (outcome.isRefused())
        {
            refusals.count(outcome.code());
        }
        return outcome;
    }

    private ApplyResult applyConverted(
        final long timestampMs, final long position, final DirectBuffer buffer, final int offset, final int length)
    {
        return settingsCommands.isFor(buffer, offset, length) ?
            changeSettings(timestampMs, position, buffer, offset, length) :
            keyCommands.isFor(buffer, offset, length) ? revokeKeys(timestampMs, position, buffer, offset) :
            levelCommands.isFor(buffer, offset, length) ? raiseLevel(timestampMs, position, buffer, offset) :
            operationCommands.isFor(buffer, offset, length) ? applyOperation(timestampMs, position) :
            stateMachine.apply(timestampMs, position, buffer, offset, length);
    }

    private ApplyResult changeSettings(
        final long timestampMs, final long position, final DirectBuffer buffer, final int offset, final int length)
    {
        final RefusalCode refusal = settingsCommands.refusalOf(buffer, offset, length);
        if (refusal != RefusalCode.NONE)
        {
            return refusal == RefusalCode.SETTINGS_STALE ? ApplyResult.SETTINGS_STALE : ApplyResult.MALFORMED;
        }
        stateMachine.beginEntry(timestampMs, position);
        settingsCommands.apply();
        return ApplyResult.APPLIED;
    }

    private ApplyResult revokeKeys(
        final long timestampMs, final long position, final DirectBuffer buffer, final int offset)
    {
        if (keyCommands.refusalOf(buffer, offset) != RefusalCode.NONE)
        {
            return ApplyResult.USER_UNKNOWN;
        }
        stateMachine.beginEntry(timestampMs, position);
        keyCommands.apply();
        return ApplyResult.APPLIED;
    }

    private ApplyResult raiseLevel(
        final long timestampMs, final long position, final DirectBuffer buffer, final int offset)
    {
        final RefusalCode refusal = levelCommands.refusalOf(buffer, offset);
        if (refusal != RefusalCode.NONE)
        {
            return refusal == RefusalCode.SETTINGS_STALE ? ApplyResult.SETTINGS_STALE : ApplyResult.BUILD_TOO_OLD;
        }
        stateMachine.beginEntry(timestampMs, position);
        levelCommands.apply();
        settingsCommands.enforce();
        stateMachine.applyLevel();
        return ApplyResult.APPLIED;
    }

    private ApplyResult applyOperation(final long timestampMs, final long position)
    {
        stateMachine.beginEntry(timestampMs, position);
        operationCommands.apply(position);
        stateMachine.finishEntry();
        return ApplyResult.APPLIED;
    }

    /**
     * Applies the start of a leader's term, which ends a requested change of the leader.
     *
     * @return false if none was requested. Then nothing changes.
     */
    public boolean onLeader(final long timestampMs, final long position, final int memberId)
    {
        if (leaderChange.operationId() == 0)
        {
            return false;
        }
        stateMachine.beginEntry(timestampMs, position);
        operationCommands.onLeader(memberId);
        return true;
    }

    /**
     * Begins a new history after a restore. Later ids of users and instances are higher than all that the earlier
     * cluster can have given out since the backup. No entry of a log does this.
     */
    public void beginHistory(final long timestampMs, final long position, final long historyId)
    {
        stateMachine.beginEntry(timestampMs, position);
        directories.settings().beginHistory(historyId);
        for (final Table table : List.of(directories.users().table(), directories.instances().table()))
        {
            table.restoreNextId(table.nextId() + IDS_SKIPPED);
        }
    }

    /** Returns a view of the change of the leader that operators have requested. */
    public LeaderChange leaderChange()
    {
        return leaderChange;
    }

    public OperationDirectory operations()
    {
        return operations;
    }

    /** Returns the tables, to be read only. */
    public Tables tables()
    {
        return directories.tables();
    }

    /** Returns the result of the last message about an operation, for its sender. */
    public OperationReply operationReply()
    {
        return operationCommands.reply();
    }

    /** Returns the limits and times in force. */
    public ClusterSettings settings()
    {
        return directories.settings();
    }

    /** Replays the log with other limits and times, see {@link ClusterSettings#override}. */
    public void override(final UnaryOperator<EngineSettings> replacement)
    {
        directories.settings().override(replacement);
        settingsCommands.enforce();
    }

    /** Advances the clock and applies everything that is due: leases, grace times and start timeouts. */
    public void tick(final long timestampMs, final long position)
    {
        stateMachine.tick(timestampMs, position);
        operationCommands.enforceDeadlines();
        stateMachine.finishEntry();
    }

    /** Returns the digest of the whole state: tables, pending events and the clock. */
    public long digest()
    {
        return Hash64.of(Hash64.of(clock.timestampMs(), clock.nowMs()), directories.digest());
    }

    /** Returns the first difference from another engine, or null. For tests and replay. */
    public String differenceFrom(final Engine other)
    {
        return differencesFrom(other, 1).stream().findFirst().orElse(null);
    }

    /** Returns the differences from another engine: a sentence for each record, up to a maximum. */
    public List<String> differencesFrom(final Engine other, final int recordsMax)
    {
        return directories.tables().differencesFrom(other.directories.tables(), recordsMax);
    }

    /**
     * Runs a query: FindUser or FindRecords. Changes nothing.
     *
     * @param position the last position applied, which is sent with the result.
     * @param result   receives the result from index 0; it needs {@link #RESULT_BYTES_MAX} bytes.
     * @return bytes written: the result or QueryRefused; 0 if the query is malformed.
     */
    public int query(
        final DirectBuffer query,
        final int offset,
        final int length,
        final long position,
        final MutableDirectBuffer result)
    {
        return answers.handle(query, offset, length, position, result);
    }

    /** Returns the number of records that all queries have read: the cost of queries, not replicated. */
    public long recordsRead()
    {
        return answers.recordsRead();
    }

    /**
     * Begins a snapshot of the present state. The caller writes it with {@link SnapshotWriter#writeNext}, and may apply
     * commands in between. There can be one such snapshot at a time.
     *
     * @param sink receives the records. Commands write to it too: each record that they change, before the change.
     */
    public SnapshotWriter beginSnapshot(final SnapshotSink sink)
    {
        final SnapshotWriter writer = new SnapshotWriter(directories, clock, digest(), sink);
        writer.allowChanges();
        return writer;
    }

    /** Writes a snapshot of the whole state, record by record. */
    public void writeSnapshot(final SnapshotSink sink)
    {
        final SnapshotWriter writer = new SnapshotWriter(directories, clock, digest(), sink);
        while (writer.writeNext())
        {
            // Each step writes one record.
        }
    }

    /**
     * Reads the next record of a snapshot into a new engine.
     *
     * @throws SnapshotException if the snapshot has an unknown format, is truncated or corrupt.
     */
    public void restore(final DirectBuffer record, final int offset, final int length)
    {
        if (snapshot == null)
        {
            snapshot = new SnapshotReader(directories, clock);
        }
        snapshot.read(record, offset, length);
    }

    /**
     * Completes the restore, after the last record.
     *
     * @throws SnapshotException if the snapshot is incomplete.
     */
    public void finishRestore()
    {
        if (snapshot == null)
        {
            throw new SnapshotException.Incomplete("the snapshot is empty");
        }
        final long expected = snapshot.finish();
        settingsCommands.enforce();
        if (expected != digest())
        {
            throw new SnapshotException("the restored state has another digest than the snapshot");
        }
        stateMachine.finishRestore(snapshot.version() < FIRST_VERSION_WITH_MAILBOXES);
        snapshot = null;
    }

    /** Returns a read-only view of the nodes and their outboxes. */
    public NodeView nodes()
    {
        return nodes;
    }

    /** Returns the number of users, attached or detached. */
    public int users()
    {
        return directories.users().count();
    }

    /** Returns the number of detached users. */
    public int usersDetached()
    {
        return directories.users().countDetached();
    }

    /** Returns the number of records, of 64 bytes each, in the mailboxes of all users. */
    public int mailboxRecords()
    {
        return stateMachine.mailboxRecords();
    }

    /** Returns the number of instances, starting or running. */
    public int instances()
    {
        return directories.instances().count();
    }

    /** Returns the number of commands applied since this replica started. Not replicated. */
    public long commandsApplied()
    {
        return stateMachine.commandsApplied();
    }

    /** Returns the number of refusals with a code since this replica started. Not replicated. */
    public long refusals(final RefusalCode code)
    {
        return refusals.of(code);
    }
}
