package io.muster.master.engine.operation;

import io.muster.codecs.Capability;
import io.muster.codecs.Cells;
import io.muster.codecs.OperationKind;
import io.muster.codecs.OperationRecordDecoder;
import io.muster.codecs.OperationState;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.TargetKind;
import io.muster.master.engine.event.CauseText;
import io.muster.master.engine.index.GroupIndex;
import io.muster.master.engine.index.IndexDefinition;
import io.muster.master.engine.index.UniqueIndex;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.ResultColumn;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.TableDefinition;
import io.muster.master.engine.table.Tables;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.List;
import java.util.function.IntFunction;

/** The running operations and the latest that have ended, found by their ids and keys. */
public final class OperationDirectory
{
    /** Maximum number of records. A new operation replaces an old grant, or the oldest operation that has ended. */
    public static final int OPERATIONS_MAX = 10_000;

    /** The first four bytes of the parameters of a grant, and of a call. */
    private static final int GRANT = 'g' | 'r' << 8 | 'a' << 16 | 'n' << 24;
    private static final int CALL = 'c' | 'a' << 8 | 'l' << 16 | 'l' << 24;
    /** The longest is the name of a RefusalCode. */
    private static final int COMPUTED_TEXT_MAX = 32;

    static final TableDefinition OPERATIONS =
        new TableDefinition("operations", OperationRecordDecoder.TEMPLATE_ID, OperationRecordDecoder.BLOCK_LENGTH)
            .limit(OPERATIONS_MAX)
            .neverWarns()
            .recordBytes(848)
            .firstLevel(4);
    static final Field ID =
        OPERATIONS.id("id", OperationRecordDecoder.operationIdEncodingOffset(), Long.BYTES);
    static final Field NEWEST =
        OPERATIONS.number("newest", OperationRecordDecoder.newestEncodingOffset(), Long.BYTES);
    static final Field KIND = OPERATIONS.words("kind", OperationRecordDecoder.kindEncodingOffset(), List.of(
        "", "promote", "demote", "drain", "replace", "start", "stop", "restart", "roll", "snapshot", "backup", "kick",
        "close", "setting", "finalize", "token", "restore", "drill", "add-shard", "account", "export", "spool",
        "queue", "leaderboard", "moderate", "guild", "move", "deploy", "rollback"));
    static final Field TARGET =
        OPERATIONS.number("target", OperationRecordDecoder.targetEncodingOffset(), Long.BYTES);
    static final Field STATE = OPERATIONS.words("state", OperationRecordDecoder.stateEncodingOffset(),
        List.of("", "running", "done", "failed", "refused", "paused", "cancelled"), IndexDefinition.Kind.GROUP);
    static final Field CODE = OPERATIONS.number("code", OperationRecordDecoder.codeEncodingOffset(), Short.BYTES);
    static final Field LEADER =
        OPERATIONS.number("leader", OperationRecordDecoder.leaderIdEncodingOffset(), Integer.BYTES);
    static final Field BEGAN_MS =
        OPERATIONS.number("began-ms", OperationRecordDecoder.beganMsEncodingOffset(), Long.BYTES);
    static final Field UPDATED_MS =
        OPERATIONS.number("updated-ms", OperationRecordDecoder.updatedMsEncodingOffset(), Long.BYTES);
    static final Field ENDED_MS =
        OPERATIONS.number("ended-ms", OperationRecordDecoder.endedMsEncodingOffset(), Long.BYTES);
    static final Field DONE = OPERATIONS.number("done", OperationRecordDecoder.doneEncodingOffset(), Long.BYTES);
    static final Field TOTAL = OPERATIONS.number("total", OperationRecordDecoder.totalEncodingOffset(), Long.BYTES);
    static final Field PART_OF =
        OPERATIONS.number("part-of", OperationRecordDecoder.partOfEncodingOffset(), Long.BYTES);
    static final Field BLOCKED_BY =
        OPERATIONS.number("blocked-by", OperationRecordDecoder.blockedByEncodingOffset(), Long.BYTES);
    static final Field IS_CANCELLED =
        OPERATIONS.flag("cancelled", OperationRecordDecoder.isCancelledEncodingOffset());
    static final Field MOVED = OPERATIONS.number("moved", OperationRecordDecoder.movedEncodingOffset(), Integer.BYTES);
    static final Field AWAY = OPERATIONS.number("away", OperationRecordDecoder.awayEncodingOffset(), Integer.BYTES);
    static final Field LOST = OPERATIONS.number("lost", OperationRecordDecoder.lostEncodingOffset(), Integer.BYTES);
    static final Field LONGEST_AWAY_MS =
        OPERATIONS.number("away-max-ms", OperationRecordDecoder.longestAwayMsEncodingOffset(), Integer.BYTES);
    static final Field POSITION =
        OPERATIONS.number("position", OperationRecordDecoder.positionEncodingOffset(), Long.BYTES);
    static final Field PHASE = OPERATIONS.text(
        "phase", OperationRecordDecoder.phaseEncodingOffset(), OperationRecordDecoder.phaseLength());
    static final Field PARAMETERS = OPERATIONS.text(
        "parameters", OperationRecordDecoder.parametersEncodingOffset(), OperationRecordDecoder.parametersLength());
    static final Field REQUESTED_BY = OPERATIONS.text("by", OperationRecordDecoder.requestedByEncodingOffset(),
        OperationRecordDecoder.requestedByLength());
    static final Field CANCELLED_BY = OPERATIONS.text("cancelled-by",
        OperationRecordDecoder.cancelledByEncodingOffset(), OperationRecordDecoder.cancelledByLength());
    static final Field REASON = OPERATIONS.text("reason", OperationRecordDecoder.reasonEncodingOffset(),
        OperationRecordDecoder.reasonLength());
    static final Field KEY = OPERATIONS.number("key", OperationRecordDecoder.operationKeyEncodingOffset(), Long.BYTES,
        IndexDefinition.Kind.UNIQUE);
    static final Field TARGET_KIND =
        OPERATIONS.internal("target-kind", OperationRecordDecoder.targetKindEncodingOffset(), Byte.BYTES);
    static final Field SPREAD_MS =
        OPERATIONS.internal("spread", OperationRecordDecoder.spreadMsEncodingOffset(), Integer.BYTES);
    static final Field AT_DEADLINE =
        OPERATIONS.internal("at-deadline", OperationRecordDecoder.atDeadlineEncodingOffset(), Byte.BYTES);
    static final Field ALLOWS_JOINS =
        OPERATIONS.internal("allows-joins", OperationRecordDecoder.allowsJoinsEncodingOffset(), Byte.BYTES);
    static final Field IS_KEPT =
        OPERATIONS.internal("is-kept", OperationRecordDecoder.isKeptEncodingOffset(), Byte.BYTES);
    static final Field DEADLINE_MS =
        OPERATIONS.internal("deadline", OperationRecordDecoder.deadlineMsEncodingOffset(), Long.BYTES);
    static final Field LEASE_UNTIL_MS =
        OPERATIONS.internal("lease-until", OperationRecordDecoder.leaseUntilMsEncodingOffset(), Long.BYTES);
    static final Field LEASE_MS =
        OPERATIONS.internal("lease", OperationRecordDecoder.leaseMsEncodingOffset(), Integer.BYTES);
    static final Field EXECUTOR =
        OPERATIONS.internal("executor", OperationRecordDecoder.executorEncodingOffset(), Long.BYTES);
    static final Field CONTENT_HASH =
        OPERATIONS.internal("content-hash", OperationRecordDecoder.contentHashEncodingOffset(), Long.BYTES);

    private final UnsafeBuffer reason = new UnsafeBuffer(0, 0);
    private final FeatureLevel level;
    private final Table table;
    private final Slab slab;
    private final UniqueIndex byKey;
    private final GroupIndex byState;
    private final GameCounts games;

    /** @param tables receives the table of operations. */
    public OperationDirectory(final Tables tables, final FeatureLevel level)
    {
        this.level = level;
        table = tables.add(OPERATIONS);
        slab = table.slab();
        byKey = (UniqueIndex)table.index(IndexDefinition.Kind.UNIQUE, KEY);
        byState = (GroupIndex)table.index(IndexDefinition.Kind.GROUP, STATE);
        show("name", NEWEST, (slot) -> "op-" + slab.get(slot, ID));
        show("target", TARGET, this::targetOf);
        show("leader", LEADER, (slot) -> slab.get(slot, LEADER) == 0 ? "" : "master-" + (slab.get(slot, LEADER) - 1));
        show("code", CODE, (slot) -> slab.get(slot, CODE) == 0 ? "" :
            RefusalCode.get((int)slab.get(slot, CODE)).name());
        games = new GameCounts(tables, this, table);
    }

    /** Returns the part that counts the games of operations. */
    public GameCounts games()
    {
        return games;
    }

    private void show(final String name, final Field insteadOf, final IntFunction<String> text)
    {
        table.show(ResultColumn.text(name, COMPUTED_TEXT_MAX,
            (into, index, slot, nowMs) -> Cells.putText(into, index, text.apply(slot))).insteadOf(insteadOf));
    }

    private String targetOf(final int operation)
    {
        final long target = slab.get(operation, TARGET);
        return switch (TargetKind.get((short)slab.get(operation, TARGET_KIND)))
        {
            case MASTER -> "master-" + target;
            case NODE -> "node-" + target;
            case USER -> "user-" + target;
            case INSTANCE -> "instance-" + target;
            case GUILD -> "guild-" + target;
            case ACCOUNT -> "account-" + target;
            case CLUSTER, SBE_UNKNOWN, NULL_VAL ->
                level.inForce() >= FeatureLevel.WORLD ? namedTargetOf(operation) : "";
        };
    }

    /**
     * Returns the setting, the queue or the version that an operation changes. They have no numbers, so the parameters
     * name them: {@code NAME=VALUE}, {@code queue=NAME} or {@code VERSION} from a command, and {@code target=NAME} from
     * the admin API.
     */
    private String namedTargetOf(final int operation)
    {
        final OperationKind kind = kindOf(operation);
        if (kind != OperationKind.CHANGE_SETTING && kind != OperationKind.CHANGE_QUEUE &&
            kind != OperationKind.FINALIZE)
        {
            return "";
        }
        final String name = slab.buffer(operation)
            .getStringWithoutLengthAscii(slab.offset(operation) + PARAMETERS.offset(), PARAMETERS.bytes())
            .replaceFirst("^(via=.*? target=|queue=)", "").split("[^\\w.+-]", 2)[0];
        return name.substring(0, Math.min(name.length(), COMPUTED_TEXT_MAX));
    }

    /** Returns the slot of an operation by its id, or {@link Slab#NONE}. */
    int find(final long id)
    {
        return table.find(id);
    }

    /** Returns the slot of the operation with a key, or {@link Slab#NONE}. */
    int findKey(final long key)
    {
        return byKey.find(key);
    }

    /** Returns the oldest operation in a state, or {@link Slab#NONE}. */
    int first(final OperationState state)
    {
        return byState.first(state.value());
    }

    /** Returns the next operation in the same state, or {@link Slab#NONE}. */
    int next(final int operation)
    {
        return byState.next(operation);
    }

    /** Returns the epoch time at which the running roll began, or 0 if there is none. */
    public long rollBeganMs()
    {
        long beganMs = 0;
        for (int operation = first(OperationState.RUNNING); operation != Slab.NONE; operation = next(operation))
        {
            if (kindOf(operation) == OperationKind.ROLL)
            {
                beganMs = Math.max(beganMs, slab.get(operation, BEGAN_MS));
            }
        }
        return beganMs;
    }

    /** Returns the number of running operations of a kind. */
    public int running(final OperationKind kind)
    {
        int count = 0;
        for (int operation = first(OperationState.RUNNING); operation != Slab.NONE; operation = next(operation))
        {
            count += kindOf(operation) == kind ? 1 : 0;
        }
        return count;
    }

    /** Returns the number of operations in a state. */
    int count(final OperationState state)
    {
        return byState.count(state.value());
    }

    OperationState stateOf(final int operation)
    {
        return OperationState.get((short)slab.get(operation, STATE));
    }

    OperationKind kindOf(final int operation)
    {
        return OperationKind.get((short)slab.get(operation, KIND));
    }

    /** True if an operation has started and not ended. */
    boolean isActive(final int operation)
    {
        final OperationState state = stateOf(operation);
        return state == OperationState.RUNNING || state == OperationState.PAUSED;
    }

    /**
     * Allocates the record of a new operation, with its id. Set its fields in {@link #slab}, then {@link #link} it.
     *
     * @return its slot.
     */
    int open()
    {
        if (slab.isFull())
        {
            remove(level.has(Capability.LOSSLESS_TABLES) ? oldGrantOrOldest() : oldestOfLatest());
        }
        final int operation = table.allocate();
        final long id = table.takeId();
        slab.put(operation, ID, id);
        slab.put(operation, NEWEST, -id);
        return operation;
    }

    /** A studio's backend may grant or call hundreds of times a second. Half of the audit is for the rest. */
    private int oldGrantOrOldest()
    {
        final int middle = table.find(table.nextId() - OPERATIONS_MAX / 2);
        if (middle != Slab.NONE && !isActive(middle) && kindOf(middle) == OperationKind.CHANGE_ACCOUNT &&
            (slab.getInt(middle, PARAMETERS.offset()) == GRANT ||
            slab.getInt(middle, PARAMETERS.offset()) == CALL && level.has(Capability.ONE_BEHAVIOUR)))
        {
            return middle;
        }

        int oldest = Slab.NONE;
        for (int slot = slab.next(0); slot != Slab.NONE; slot = slab.next(slot + 1))
        {
            if ((oldest == Slab.NONE || slab.get(slot, ID) < slab.get(oldest, ID)) && !isActive(slot))
            {
                oldest = slot;
            }
        }
        return oldest;
    }

    /** Returns the oldest ended operation with one of the latest ids. Only a few are active, so there is one. */
    private int oldestOfLatest()
    {
        long id = table.nextId() - slab.count();
        while (table.find(id) == Slab.NONE || isActive(table.find(id)))
        {
            id++;
        }
        return table.find(id);
    }

    void remove(final int operation)
    {
        games.remove(operation);
        table.remove(operation);
    }

    void link(final int operation)
    {
        table.link(operation);
    }

    /** Changes the state of an operation that stays active. */
    void become(final int operation, final OperationState state)
    {
        table.put(operation, STATE, state.value());
    }

    /** Ends an active operation. */
    void end(final int operation, final OperationState state, final RefusalCode code, final long timestampMs)
    {
        slab.put(operation, ENDED_MS, timestampMs);
        slab.put(operation, UPDATED_MS, timestampMs);
        slab.put(operation, CODE, code.value());
        table.put(operation, STATE, state.value());
    }

    /** True if the operation with an id is running. */
    public boolean isRunning(final long operationId)
    {
        final int operation = find(operationId);
        return operation != Slab.NONE && isActive(operation);
    }

    /** Ends an operation if it is a running MOVE. @param code NONE if the instance has moved. */
    public void endMove(final long operationId, final RefusalCode code, final LogClock clock)
    {
        if (isRunning(operationId) && kindOf(find(operationId)) == OperationKind.MOVE)
        {
            end(find(operationId), code == RefusalCode.NONE ? OperationState.DONE : OperationState.FAILED, code,
                clock.timestampMs());
        }
    }

    Table table()
    {
        return table;
    }

    /** Returns the records. */
    Slab slab()
    {
        return slab;
    }

    /** Returns the reason of an operation as a whole buffer, valid until the next call. Empty without a record. */
    public DirectBuffer reasonOf(final long operationId)
    {
        final int operation = find(operationId);
        if (operation == Slab.NONE)
        {
            return CauseText.NONE;
        }
        final int offset = slab.offset(operation) + REASON.offset();
        int length = REASON.bytes();
        while (length > 0 && slab.buffer(operation).getByte(offset + length - 1) == 0)
        {
            length--;
        }
        reason.wrap(slab.buffer(operation), offset, length);
        return reason;
    }
}
