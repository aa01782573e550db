package io.muster.master.engine.model;

import io.muster.codecs.ClusterSetting;
import io.muster.master.engine.BatchBuilder;
import io.muster.master.engine.Engine;
import io.muster.master.engine.TestLog;
import io.muster.master.engine.TestNode;
import io.muster.master.engine.command.ApplyResult;
import io.muster.master.engine.settings.EngineSettings;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;

import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * A random run of the engine and the model. After each step both must have sent the same events and have the same
 * state.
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

    private static final int SESSIONS = 2;
    private static final int NODES = 5;
    private static final int[] CAPACITIES = { 1_000, 1_000, 1, 1, 3 };

    private final EngineSettings settings;
    private final Random random;
    private final TestLog log;
    private final PlainModel model;
    private final RandomCommands commands;
    private final ModelComparison comparison;
    private final List<TestNode> nodes = new ArrayList<>();
    private final Set<String> receivedKinds;
    private final boolean[] areSilent = new boolean[NODES];

    /** @param receivedKinds receives the kinds of all events. */
    RandomEngineRun(final long seed, final Set<String> receivedKinds)
    {
        this(seed, receivedKinds, SETTINGS);
    }

    RandomEngineRun(final long seed, final Set<String> receivedKinds, final EngineSettings settings)
    {
        this.receivedKinds = receivedKinds;
        this.settings = settings;
        log = new TestLog(settings);
        model = new PlainModel(settings);
        comparison = new ModelComparison(log, model);
        random = new Random(seed);
        commands = new RandomCommands(random, model);
        for (int i = 0; i < NODES; i++)
        {
            nodes.add(isSession(i) ?
                TestNode.session(log, i + 1) : TestNode.game(log, i + 1, CAPACITIES[i], gamesOf(i)));
        }
    }

    /** Runs one step and the comparison. */
    void step()
    {
        final int choice = random.nextInt(200);
        final int index = random.nextInt(NODES);
        if (choice < 20)
        {
            passTime();
        }
        else if (choice < 22)
        {
            areSilent[index] = random.nextInt(3) == 0;
        }
        else if (choice == 60)
        {
            revokeKeys();
        }
        else if (choice < 23 || model.node(index + 1) == null || !isUp(index) && choice < 50)
        {
            register(index);
        }
        else if (!isUp(index))
        {
            assertEquals(ApplyResult.NODE_UNKNOWN, nodes.get(index).heartbeat());
        }
        else if (choice < 24)
        {
            registerElsewhere(index);
        }
        else if (choice < 26)
        {
            leaveGap(index);
        }
        else if (!areSilent[index] || random.nextInt(8) == 0)
        {
            sendCommands(index);
        }
        compare();
    }

    /** Returns the first replica. */
    Engine engine()
    {
        return log.engine();
    }

    /** Adds a replica that is restored from a snapshot. It must agree from here on. */
    void addRestoredReplica()
    {
        log.addRestoredReplica();
    }

    private void revokeKeys()
    {
        final long userId = 1 + random.nextInt((int)model.nextUserId);
        final PlainUser user = model.user(userId);
        final boolean isClientIdRevoked = random.nextBoolean();
        assertEquals(
            user == null ? ApplyResult.USER_UNKNOWN : ApplyResult.APPLIED, log.revokeKeys(userId, isClientIdRevoked));
        if (user != null)
        {
            user.clientId = isClientIdRevoked ? 0 : user.clientId;
            model.revoke(user);
        }
    }

    private void passTime()
    {
        final long milliseconds = random.nextInt(4) == 0 ? random.nextInt(1_200) : random.nextInt(400);
        log.advanceByOneTick(milliseconds);
        model.tick(milliseconds);
        for (int i = 0; i < NODES; i++)
        {
            if (!areSilent[i] && isUp(i))
            {
                nodes.get(i).heartbeat();
                model.onContact(model.node(i + 1));
            }
        }
    }

    private void register(final int index)
    {
        assertEquals(ApplyResult.APPLIED, nodes.get(index).register());
        model.register(index + 1, isSession(index), CAPACITIES[index], gamesOf(index));
        model.node(index + 1).commandSeq = 1;
    }

    /** Another process with the same node id is refused while the node is running. */
    private void registerElsewhere(final int index)
    {
        final PlainNode plain = model.node(index + 1);
        if (model.nowMs - plain.lastContactMs < settings.leaseMs() / 2)
        {
            final BatchBuilder batch = new BatchBuilder().start(index + 1, nodes.get(index).incarnation() + 1, 1, 0);
            assertEquals(ApplyResult.NODE_ID_IN_USE, log.apply(isSession(index) ?
                batch.registerSession(NODES + 1) : batch.registerGame(NODES + 1, 1, gamesOf(index))));
        }
    }

    private void leaveGap(final int index)
    {
        final TestNode node = nodes.get(index);
        final PlainNode plain = model.node(index + 1);
        assertEquals(ApplyResult.GAP, log.apply(
            new BatchBuilder().start(index + 1, node.incarnation(), node.commandSeq() + 3, 0)));
        model.onContact(plain);
        if (!plain.isGapReported)
        {
            plain.send("CommandsWanted " + (plain.commandSeq + 1));
        }
        plain.isGapReported = true;
    }

    private void sendCommands(final int index)
    {
        final TestNode node = nodes.get(index);
        final PlainNode plain = model.node(index + 1);
        final int eventsBefore = plain.events.size();
        model.onContact(plain);
        node.send((batch) ->
        {
            for (int i = random.nextInt(4); i >= 0; i--)
            {
                command(index, batch, plain);
            }
            if (random.nextInt(300) == 0)
            {
                batch.deregister();
                model.down(plain, "NODE_STOPPED");
            }
        });

        plain.commandSeq = node.commandSeq();
        plain.isGapReported = false;
        if (plain.events.size() == eventsBefore)
        {
            plain.send("CommandsApplied " + node.commandSeq());
        }
        if (plain.isUp && random.nextInt(5) == 0)
        {
            assertEquals(ApplyResult.DUPLICATE, node.resend());
        }
    }

    private void command(final int index, final BatchBuilder batch, final PlainNode plain)
    {
        if (isSession(index))
        {
            commands.ofSession(batch, plain);
        }
        else
        {
            commands.ofGame(batch, plain);
        }
    }

    /** Returns the name of an event, and its final code or reason, if any. */
    private static String kindOf(final String event)
    {
        final String last = event.substring(event.lastIndexOf(' ') + 1);
        final String name = event.substring(0, (event + ' ').indexOf(' '));
        return last.matches("[A-Z_]{3,}") ? name + ' ' + last : name;
    }

    private static String[] gamesOf(final int index)
    {
        return isSession(index) ? new String[0] :
            index == SESSIONS ? new String[]{ "arena", "chess2" } : new String[]{ "arena" };
    }

    private static boolean isSession(final int index)
    {
        return index < SESSIONS;
    }

    private boolean isUp(final int index)
    {
        return model.node(index + 1) != null && model.node(index + 1).isUp;
    }

    /** Compares the events of most nodes. The others read theirs later, so their outboxes grow. */
    private void compare()
    {
        for (int i = 0; i < NODES; i++)
        {
            final PlainNode plain = model.node(i + 1);
            if (plain != null && random.nextInt(4) != 0)
            {
                assertEquals(plain.isUp, nodes.get(i).isUp());
                final List<String> received = nodes.get(i).receive();
                assertEquals(plain.receive(), received);
                received.forEach((event) -> receivedKinds.add(kindOf(event)));
            }
        }
        comparison.compare();
    }
}
