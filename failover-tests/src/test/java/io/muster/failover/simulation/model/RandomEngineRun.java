package io.muster.failover.simulation.model;

import io.muster.codecs.BeginOperationEncoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.ClusterSetting;
import io.muster.codecs.DeregisterNodeEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.NodeKind;
import io.muster.codecs.OperationKind;
import io.muster.codecs.RaiseFeatureLevelEncoder;
import io.muster.codecs.RevokeKeysEncoder;
import io.muster.codecs.TargetKind;
import io.muster.failover.simulation.log.SimulatedCluster;
import io.muster.master.engine.Engine;
import io.muster.master.engine.command.ApplyResult;
import io.muster.master.engine.settings.EngineSettings;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;

import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * A random run of the engine and the model, from the level of the last release. After each step both must have the
 * same events and the same state.
 */
final class RandomEngineRun
{
    /** Limits so low that each of them is reached. */
    static final EngineSettings SETTINGS = EngineSettings.DEFAULT
        .with(ClusterSetting.NODES_MAX, 5)
        .with(ClusterSetting.USERS_MAX, 8)
        .with(ClusterSetting.INSTANCES_MAX, 3)
        .with(ClusterSetting.OUTBOX_BYTES_MAX, EngineSettings.OUTBOX_BYTES_MIN)
        .with(ClusterSetting.LEASE_MS, 3_000)
        .with(ClusterSetting.GRACE_MS, 10_000)
        .with(ClusterSetting.START_TIMEOUT_MS, 2_000);

    private final List<Engine> replicas = new ArrayList<>();
    private final List<ScriptedNode> nodes = new ArrayList<>(List.of(
        new ScriptedNode(1, 1_000),
        new ScriptedNode(2, 1_000),
        new ScriptedNode(3, 1, "arena", "chess2"),
        new ScriptedNode(4, 1, "arena"),
        new ScriptedNode(5, 3, "arena")));
    private final EngineSettings settings;
    private final Random random;
    private final MasterModel model;
    private final RandomCommands commands;
    private final ModelComparison comparison;

    private long timestampMs = 1_700_000_000_000L;
    private long position;
    private boolean usesRooms;

    /** @param receivedKinds receives the kinds of all events. */
    RandomEngineRun(final long seed, final Set<String> receivedKinds)
    {
        this(seed, receivedKinds, SETTINGS);
    }

    RandomEngineRun(final long seed, final Set<String> receivedKinds, final EngineSettings settings)
    {
        this.settings = settings;
        replicas.add(new Engine(settings));
        model = new MasterModel(settings);
        comparison = new ModelComparison(engine(), model, receivedKinds);
        random = new Random(seed);
        commands = new RandomCommands(random, model);
        raiseLevel(SimulatedCluster.RELEASED_LEVEL);
    }

    /** Runs one step and the comparison. */
    void step()
    {
        final int choice = random.nextInt(200);
        final ScriptedNode node = nodes.get(random.nextInt(nodes.size()));
        if (choice < 20)
        {
            passTime();
        }
        else if (choice < 22)
        {
            node.isSilent = random.nextInt(3) == 0;
        }
        else if (usesRooms && (choice == 61 || choice == 62))
        {
            remove(choice == 61 ? OperationKind.KICK : OperationKind.CLOSE_INSTANCE);
        }
        else if (choice == 60)
        {
            revokeKeys();
        }
        else if (choice < 23 || model.node(node.id) == null || !isUp(node) && choice < 50)
        {
            register(node);
        }
        else if (!isUp(node))
        {
            assertEquals(ApplyResult.NODE_UNKNOWN, apply(node.nextBatch()));
        }
        else if (choice < 24)
        {
            registerElsewhere(node);
        }
        else if (choice < 26)
        {
            assertEquals(ApplyResult.GAP, apply(node.batch(node.incarnation, node.commandSeq + 3, 0)));
        }
        else if (!node.isSilent || random.nextInt(8) == 0)
        {
            sendCommands(node);
        }

        // The other nodes read their events later, so their outboxes grow.
        nodes.stream().filter((it) -> model.node(it.id) != null && random.nextInt(4) != 0).forEach(comparison::receive);
        comparison.compareState();
    }

    /** Adds two world nodes, for which the settings must have room. */
    void addWorld()
    {
        nodes.addAll(List.of(new ScriptedNode(6, NodeKind.WORLD, 1), new ScriptedNode(7, NodeKind.WORLD, 1)));
        commands.useAccounts();
    }

    /** From now on players use the requests of rooms, and operators kick users and close instances. */
    void useRooms()
    {
        usesRooms = true;
        commands.useRooms();
    }

    void raiseLevel(final int level)
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[64]);
        final int length = new RaiseFeatureLevelEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .featureLevel(level).limit();
        assertEquals(ApplyResult.APPLIED, apply(new UnsafeBuffer(buffer, 0, length)));
    }

    private void remove(final OperationKind kind)
    {
        final boolean isKick = kind == OperationKind.KICK;
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
        final int length = new BeginOperationEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .operationKey(position + 1).timeoutMs(1).kind(kind)
            .targetKind(isKick ? TargetKind.USER : TargetKind.INSTANCE)
            .target(Math.max(0, (isKick ? model.nextUserId : model.nextInstanceId) - random.nextInt(isKick ? 9 : 4)))
            .requestedBy("ada").reason("x".repeat(random.nextInt(161))).parameters("").limit();
        assertEquals(ApplyResult.APPLIED, apply(new UnsafeBuffer(buffer, 0, length)));
    }

    /** Lets the leases of all nodes expire in the same tick. */
    void silenceAllNodes()
    {
        final List<ScriptedNode> up = nodes.stream().filter((it) -> model.node(it.id) != null && isUp(it)).toList();
        up.forEach((node) -> apply(node.nextBatch()));
        up.forEach((node) -> node.isSilent = true);
        for (final long endMs = model.nowMs + settings.leaseMs(); model.nowMs < endMs;)
        {
            passTime();
        }
        up.forEach(comparison::receive);
    }

    /** Returns the first replica. */
    Engine engine()
    {
        return replicas.get(0);
    }

    /** Adds a replica that is restored from a snapshot. It must agree from here on. */
    void addRestoredReplica()
    {
        replicas.add(restore(settings, snapshotOf(engine())));
        compareDigests();
    }

    static List<DirectBuffer> snapshotOf(final Engine engine)
    {
        final List<DirectBuffer> records = new ArrayList<>();
        engine.writeSnapshot((buffer, offset, length) ->
        {
            final UnsafeBuffer copy = new UnsafeBuffer(new byte[length]);
            copy.putBytes(0, buffer, offset, length);
            records.add(copy);
        });

        return records;
    }

    static Engine restore(final EngineSettings settings, final List<DirectBuffer> records)
    {
        final Engine engine = new Engine(settings);
        records.forEach((record) -> engine.restore(record, 0, record.capacity()));
        engine.finishRestore();

        return engine;
    }

    private void passTime()
    {
        timestampMs += random.nextInt(4) == 0 ? random.nextInt(1_200) : random.nextInt(400);
        position += 64;
        model.tick(timestampMs, position);
        replicas.forEach((replica) -> replica.tick(timestampMs, position));
        compareDigests();
        nodes.stream().filter((node) -> !node.isSilent && isUp(node)).forEach((node) -> apply(node.nextBatch()));
    }

    private void revokeKeys()
    {
        final long userId = 1 + random.nextInt((int)model.nextUserId);
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[64]);
        final int length = new RevokeKeysEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .userId(userId).isClientIdRevoked(random.nextBoolean() ? BooleanType.TRUE : BooleanType.FALSE).limit();

        assertEquals(model.user(userId) == null ? ApplyResult.USER_UNKNOWN : ApplyResult.APPLIED,
            apply(new UnsafeBuffer(buffer, 0, length)));
    }

    private void register(final ScriptedNode node)
    {
        node.incarnation++;
        node.commandSeq = 0;
        node.receivedSeq = 0;
        node.addRegistration("localhost");
        assertEquals(ApplyResult.APPLIED, apply(node.nextBatch()));
    }

    /** Another process with the same node id is refused while the node is running. */
    private void registerElsewhere(final ScriptedNode node)
    {
        if (model.nowMs - model.node(node.id).lastContactMs < settings.leaseMs() / 2)
        {
            node.addRegistration("elsewhere");
            assertEquals(ApplyResult.NODE_ID_IN_USE, apply(node.batch(node.incarnation + 1, 1, 0)));
        }
    }

    private void sendCommands(final ScriptedNode node)
    {
        for (int i = random.nextInt(4); i >= 0; i--)
        {
            commands.add(node);
        }
        if (random.nextInt(300) == 0)
        {
            node.add((buffer, header) -> new DeregisterNodeEncoder().wrapAndApplyHeader(buffer, 0, header).limit());
        }
        final DirectBuffer batch = node.nextBatch();

        assertEquals(ApplyResult.APPLIED, apply(batch));
        if (isUp(node) && random.nextInt(5) == 0)
        {
            assertEquals(ApplyResult.DUPLICATE, apply(batch));
        }
    }

    private ApplyResult apply(final DirectBuffer entry)
    {
        position += entry.capacity();
        final ApplyResult expected = model.apply(timestampMs, position, entry);
        for (final Engine replica : replicas)
        {
            assertEquals(expected, replica.apply(timestampMs, position, entry, 0, entry.capacity()));
        }
        compareDigests();

        return expected;
    }

    private void compareDigests()
    {
        replicas.forEach((replica) -> assertEquals(engine().digest(), replica.digest(), "replicas disagree"));
    }

    private boolean isUp(final ScriptedNode node)
    {
        return model.node(node.id) != null && model.node(node.id).isUp;
    }
}
