package io.muster.failover.simulation.model;

import io.muster.codecs.BooleanType;
import io.muster.codecs.ChangeSettingsDecoder;
import io.muster.codecs.ChangeVersionDecoder;
import io.muster.codecs.DefineAreaDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.RaiseFeatureLevelDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RevokeKeysDecoder;
import io.muster.codecs.frame.FrameSchema;
import io.muster.failover.simulation.log.LogEntry;
import io.muster.master.engine.Engine;
import io.muster.master.engine.command.ApplyResult;
import io.muster.master.engine.event.EventObserver;
import io.muster.master.engine.settings.EngineSettings;
import org.agrona.DirectBuffer;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The state that the master should have, and the events that it should have sent, at a position of the log. */
public final class MasterModel
{
    final EngineSettings settings;
    /** In the order of their first registration, which is that of their slots. */
    final Map<Integer, ModelNode> nodes = new LinkedHashMap<>();
    final Map<Long, ModelUser> users = new TreeMap<>();
    final Map<String, ModelUser> usersByName = new TreeMap<>();
    final Set<ModelUser> detached = new LinkedHashSet<>();
    final Map<Long, ModelInstance> instances = new TreeMap<>();
    /** The instances whose games were asked to end and have not replied, in that order. */
    final Map<ModelInstance, Long> endingSinceMs = new LinkedHashMap<>();
    final Set<ModelUser> touched = new LinkedHashSet<>();
    final Map<Long, Map<Long, ModelUser.UserFacts>> facts = new TreeMap<>();
    final ForeignMessages foreign;
    final ModelEventSender events;
    final ModelOperations operations;
    final ModelWorld world;
    final ModelKicks kicks;
    final ModelVersions versions;
    final ModelTransfers transfers;
    /** Null if the model predicts instances and seats. */
    FollowedSeats followed;
    long nextUserId = 1;
    long nextInstanceId = 1;
    /** 0 before the first entry, which raises the level. */
    int featureLevel;
    long nowMs;
    /** The wall clock of the leader. */
    long timestampMs;
    long commands;
    int overflows;
    private final ModelNodes modelNodes;
    private final ModelBatches batches;
    private final ModelDeadlines deadlines;

    private record EntryTime(long timestampMs, long position)
    {
    }

    public MasterModel(final EngineSettings settings)
    {
        this.settings = settings;
        foreign = new ForeignMessages(this);
        events = new ModelEventSender(settings.outboxBytesMax(), foreign, () -> featureLevel);
        versions = new ModelVersions(foreign);
        final ModelUsers modelUsers = new ModelUsers(this);
        kicks = new ModelKicks(this, modelUsers);
        transfers = new ModelTransfers(this, modelUsers);
        operations = new ModelOperations(this, modelUsers);
        modelNodes = new ModelNodes(this, modelUsers, operations.drains());
        world = new ModelWorld(this, modelNodes, modelUsers);
        batches = new ModelBatches(this, modelNodes, modelUsers);
        deadlines = new ModelDeadlines(this, modelNodes, modelUsers);
    }

    /** Lets the model take instances and seats from the engine, see {@link FollowedSeats}. Precedes all entries. */
    public void followSeats()
    {
        followed = new FollowedSeats(this);
    }

    /** Applies an entry. @return the expected outcome of a batch, or null. */
    public ApplyResult apply(final LogEntry entry)
    {
        commands = 0;
        overflows = 0;
        if (entry.kind() == LogEntry.LogEntryKind.TICK)
        {
            tick(entry.timestampMs(), entry.position());
        }

        return entry.kind() == LogEntry.LogEntryKind.BATCH ?
            apply(entry.timestampMs(), entry.position(), entry.payload()) : null;
    }

    /** Applies a tick of the log. */
    void tick(final long entryTimestampMs, final long position)
    {
        final EntryTime entry = begin(entryTimestampMs, position, null);
        enter(entry);
        deadlines.enforce();
        world.tick();
        modelNodes.followTakeovers();
        transfers.tick();
        batches.finishEntry();
        recordFacts(position);
    }

    /** Applies a batch or a message of an operator, which fills the buffer. @return the expected outcome. */
    ApplyResult apply(final long entryTimestampMs, final long position, final DirectBuffer payload)
    {
        final ApplyResult outcome = applyBatch(begin(entryTimestampMs, position, payload), payload);
        recordFacts(position);

        return outcome;
    }

    private EntryTime begin(final long entryTimestampMs, final long position, final DirectBuffer payload)
    {
        commands = 0;
        overflows = 0;
        foreign.record(entryTimestampMs, position, payload);

        return new EntryTime(entryTimestampMs, position);
    }

    private ApplyResult applyBatch(final EntryTime entry, final DirectBuffer payload)
    {
        if (FrameSchema.templateId(payload, 0) == RevokeKeysDecoder.TEMPLATE_ID)
        {
            return revokeKeys(
                entry, new RevokeKeysDecoder().wrapAndApplyHeader(payload, 0, new MessageHeaderDecoder()));
        }
        if (FrameSchema.templateId(payload, 0) == RaiseFeatureLevelDecoder.TEMPLATE_ID)
        {
            return raise(entry, payload.getShort(MessageHeaderDecoder.ENCODED_LENGTH));
        }
        if (FrameSchema.templateId(payload, 0) == ChangeSettingsDecoder.TEMPLATE_ID)
        {
            return becomeStrict(entry);
        }
        if (FrameSchema.templateId(payload, 0) == DefineAreaDecoder.TEMPLATE_ID)
        {
            final ApplyResult outcome =
                transfers.on(new DefineAreaDecoder().wrapAndApplyHeader(payload, 0, new MessageHeaderDecoder()));
            if (!outcome.isRefused())
            {
                enter(entry);
            }
            return outcome;
        }
        if (FrameSchema.templateId(payload, 0) == ChangeVersionDecoder.TEMPLATE_ID)
        {
            return foreign.result.isRefused() ? foreign.result : follow(entry);
        }
        if (ModelOperations.isOne(payload))
        {
            enter(entry);
            operations.apply(payload, timestampMs);
            batches.finishEntry();
            return ApplyResult.APPLIED;
        }
        final RefusalCode refusal = batches.refusalOf(payload);
        if (refusal != RefusalCode.NONE)
        {
            return ApplyResult.valueOf(refusal.name());
        }
        enter(entry);
        return batches.apply(payload);
    }

    private ApplyResult raise(final EntryTime entry, final int level)
    {
        if (level > lowestNodeLevel())
        {
            return ApplyResult.BUILD_TOO_OLD;
        }
        enter(entry);
        featureLevel = level;
        batches.finishEntry();
        return ApplyResult.APPLIED;
    }

    /** A simulation changes no other setting. Its repeats of the message may be stale, as the engine decides. */
    private ApplyResult becomeStrict(final EntryTime entry)
    {
        return foreign.result == ApplyResult.SETTINGS_STALE ? ApplyResult.SETTINGS_STALE : follow(entry);
    }

    /** Applies an entry of which the model predicts nothing. */
    private ApplyResult follow(final EntryTime entry)
    {
        enter(entry);
        batches.finishEntry();
        return ApplyResult.APPLIED;
    }

    /** Returns the bytes that a data field takes, its length included. */
    static int dataBytes(final int length)
    {
        return Short.BYTES + length;
    }

    /** Returns the lowest feature level among the nodes that are up. */
    public int lowestNodeLevel()
    {
        return nodes.values().stream().filter(ModelNode::isUp).mapToInt((node) -> node.featureLevel).min()
            .orElse(Integer.MAX_VALUE);
    }

    /** User 0 stands for all users. */
    private ApplyResult revokeKeys(final EntryTime entry, final RevokeKeysDecoder command)
    {
        final long userId = command.userId();
        if (userId != 0 && !users.containsKey(userId))
        {
            return ApplyResult.USER_UNKNOWN;
        }
        enter(entry);
        if (userId == 0)
        {
            users.values().forEach((user) -> user.keyGeneration++);
        }
        else
        {
            final ModelUser user = users.get(userId);
            user.clientId = command.isClientIdRevoked() == BooleanType.TRUE ? 0 : user.clientId;
            user.keyEpoch = command.isClientIdRevoked() == BooleanType.TRUE ? 0 : user.keyEpoch;
            batches.revokeKeys(user);
        }
        return ApplyResult.APPLIED;
    }

    private void enter(final EntryTime entry)
    {
        final long differenceMs = entry.timestampMs() - timestampMs;
        nowMs += differenceMs >= 0 && differenceMs <= settings.silenceMaxMs() ? differenceMs : 100;
        timestampMs = entry.timestampMs();
        events.at(entry.position());
    }

    private void recordFacts(final long atPosition)
    {
        if (followed != null)
        {
            followed.finish();
        }
        for (final ModelUser user : touched)
        {
            final boolean isKnown = users.get(user.id) == user;
            facts.computeIfAbsent(user.id, (id) -> new TreeMap<>()).put(atPosition, isKnown ?
                new ModelUser.UserFacts(user.requestSeq, user.eventSeq,
                    user.isSeated() ? user.instance.id : 0, user.isSeated() ? user.seat : 0) : null);
        }
        touched.clear();
    }

    /** Returns the expected result of a query about a user at a position, or null if there is no such user. */
    public ModelUser.UserFacts userFactsAt(final long userId, final long atPosition)
    {
        final TreeMap<Long, ModelUser.UserFacts> ofUser = (TreeMap<Long, ModelUser.UserFacts>)facts.get(userId);
        final Map.Entry<Long, ModelUser.UserFacts> last = ofUser == null ? null : ofUser.floorEntry(atPosition);
        return last == null ? null : last.getValue();
    }

    /** Returns an engine that is always at the model's position, for invariants about the tables of a feature. */
    public Engine engine()
    {
        return foreign.engine();
    }

    /** Passes the output of that {@link #engine} to an observer. */
    public void observe(final EventObserver observer)
    {
        foreign.observe(observer);
    }

    /** Returns the time by the log's clock for which a node has been silent. */
    public long silentMs(final ModelNode node)
    {
        return nowMs - node.lastContactMs;
    }

    /** The settings of all replicas. */
    public EngineSettings settings()
    {
        return settings;
    }

    /** Maximum size of an outbox. */
    public int outboxBytesMax()
    {
        return settings.outboxBytesMax();
    }

    /** Number of commands of the last entry that were applied, not skipped. */
    public long commands()
    {
        return commands;
    }

    /** Number of nodes that the last entry declared down because their outboxes were full. */
    public int overflows()
    {
        return overflows;
    }

    /** The operations that operators have requested. */
    public ModelOperations operations()
    {
        return operations;
    }

    /** All nodes, up or down, in the order of their slots. */
    public Collection<ModelNode> nodes()
    {
        return nodes.values();
    }

    /** Returns a node, or null. */
    public ModelNode node(final int nodeId)
    {
        return nodes.get(nodeId);
    }

    /** Number of records in the mailboxes of all users. */
    public int mailboxRecords()
    {
        return users.values().stream().mapToInt((user) -> user.mailbox.records()).sum();
    }

    /** All users, ordered by id. */
    public Collection<ModelUser> users()
    {
        return users.values();
    }

    /** Returns a user, or null. */
    public ModelUser user(final long userId)
    {
        return users.get(userId);
    }

    /** All instances, ordered by id. */
    public Collection<ModelInstance> instances()
    {
        return instances.values();
    }

    /** Returns an instance, or null. */
    public ModelInstance instance(final long instanceId)
    {
        return instances.get(instanceId);
    }

    /** True if a room takes no strangers, because new instances of its game get another version. */
    public boolean isRetired(final ModelInstance room)
    {
        return versions.isRetired(room);
    }

    public int featureLevel()
    {
        return featureLevel;
    }
}
