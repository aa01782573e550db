package io.muster.replay.bench;

import io.muster.codecs.ChangeSettingsEncoder;
import io.muster.codecs.ClusterSetting;
import io.muster.codecs.CommandBatchEncoder;
import io.muster.codecs.GameTypes;
import io.muster.codecs.InstanceStartedEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.NodeKind;
import io.muster.codecs.RegisterNodeEncoder;
import io.muster.codecs.SeatAcceptedEncoder;
import io.muster.codecs.UserEnterEncoder;
import io.muster.codecs.UserRequestWriter;
import io.muster.master.engine.Engine;
import io.muster.master.engine.NodeView;
import io.muster.master.engine.settings.FeatureLevel;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The commands of a session node and a game node whose players create, join and leave instances of four seats, {@value
 * #INSTANCES} at a time. An engine applies them as they are generated, since only it knows the events to acknowledge.
 */
public final class Workload
{
    /** Number of players, who take turns. */
    public static final int USERS = 10_000;

    private static final int INSTANCES = 8;
    private static final int SEATS = 4;
    private static final int SESSION_NODE = 1;
    private static final int GAME_NODE = 2;
    private static final int ENTER = 32;
    private static final int BUFFER_BYTES = 1 << 14;
    private static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH;

    /** Receives the command batches, in order. */
    @FunctionalInterface
    interface BatchSink
    {
        void batch(DirectBuffer buffer, int length);
    }

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[BUFFER_BYTES]);
    private final UnsafeBuffer command = new UnsafeBuffer(new byte[512]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final CommandBatchEncoder batch = new CommandBatchEncoder();
    private final RegisterNodeEncoder register = new RegisterNodeEncoder();
    private final UserEnterEncoder enter = new UserEnterEncoder();
    private final UserRequestWriter requests = new UserRequestWriter();
    private final InstanceStartedEncoder started = new InstanceStartedEncoder();
    private final SeatAcceptedEncoder accepted = new SeatAcceptedEncoder();
    private final long[] requestSeqs = new long[USERS + 1];
    private final long[] nextCommandSeqs = {0, 1, 1};
    private final byte[] game = GameTypes.bytesOf("arena");
    private final Engine engine;
    private final BatchSink sink;
    private CommandBatchEncoder.CommandsEncoder commands;
    private long instances;
    private int nextUser;

    Workload(final Engine engine, final BatchSink sink)
    {
        this.engine = engine;
        this.sink = sink;
    }

    /** Sets the limits for this load, registers both nodes, and logs every player in. */
    void enterAll()
    {
        configure();
        register(SESSION_NODE, NodeKind.SESSION, 0);
        register(GAME_NODE, NodeKind.GAME, 1);
        for (int user = 0; user < USERS; user += ENTER)
        {
            final int count = Math.min(ENTER, USERS - user);
            enterAll(SESSION_NODE, count);
            for (int i = 0; i < count; i++)
            {
                enter.wrapAndApplyHeader(command, 0, header)
                    .accountId(0).keyEpoch(0).places(0)
                    .connectionId(user + i + 1).clientId(user + i + 1).userId(0).eventSeq(0)
                    .nameKeyHigh(0).nameKeyLow(0).clusterId(0).keyGeneration(0)
                    .name("player-" + (user + i));
                put(enter.encodedLength());
            }
            end(SESSION_NODE, count);
        }
    }

    /** The users create instances in a loop. As in a new cluster, the level is the newest. */
    private void configure()
    {
        final ChangeSettingsEncoder change = new ChangeSettingsEncoder().wrapAndApplyHeader(buffer, 0, header);
        change.changesSeen(0).settingsCount(2)
            .next().value(0).setting(ClusterSetting.CREATE_INTERVAL_MS)
            .next().value(FeatureLevel.NEWEST).setting(ClusterSetting.FEATURE_LEVEL);
        sink.batch(buffer, HEADER + change.encodedLength());
    }

    private void register(final int nodeId, final NodeKind kind, final int games)
    {
        enterAll(nodeId, 1);
        final RegisterNodeEncoder.GameTypesEncoder group = register.wrapAndApplyHeader(command, 0, header)
            .capacity(1_000_000).tcpPort(0).webSocketPort(0).kind(kind)
            .featureLevel(MessageHeaderEncoder.SCHEMA_VERSION).build("").savedIncarnation(0)
            .gameTypesCount(games);
        for (int i = 0; i < games; i++)
        {
            group.next().putGameType(game, 0).seatsMin((short)2).seatsMax((short)SEATS).startTimeoutMs(0);
        }
        register.eventEndpoint("localhost:" + (4_000 + nodeId)).playEndpoint("localhost:" + (5_000 + nodeId))
            .playerHost("")
            .webSocketUrl("");
        put(register.encodedLength());
        end(nodeId, 1);
    }

    /** Runs some instances from start to end. */
    void runInstances()
    {
        final int first = nextUser;
        nextUser = (nextUser + INSTANCES * SEATS) % (USERS - INSTANCES * SEATS);
        enterAll(SESSION_NODE, INSTANCES);
        for (int i = 0; i < INSTANCES; i++)
        {
            final long user = userOf(first, i, 0);
            put(request(user).create(game, SEATS) - HEADER);
        }
        end(SESSION_NODE, INSTANCES);
        enterAll(GAME_NODE, 2 * INSTANCES);
        for (int i = 0; i < INSTANCES; i++)
        {
            started.wrapAndApplyHeader(command, 0, header).instanceId(instances + 1 + i).graceSeconds(0);
            put(started.encodedLength());
            accept(first, i, 0);
        }
        end(GAME_NODE, 2 * INSTANCES);
        joinAll(first);
        leaveAll(first);
        instances += INSTANCES;
    }

    private void joinAll(final int first)
    {
        enterAll(SESSION_NODE, (SEATS - 1) * INSTANCES);
        for (int i = 0; i < (SEATS - 1) * INSTANCES; i++)
        {
            final long user = userOf(first, i / (SEATS - 1), 1 + i % (SEATS - 1));
            put(request(user).join(instances + 1 + i / (SEATS - 1)) - HEADER);
        }
        end(SESSION_NODE, (SEATS - 1) * INSTANCES);
        enterAll(GAME_NODE, (SEATS - 1) * INSTANCES);
        for (int i = 0; i < (SEATS - 1) * INSTANCES; i++)
        {
            accept(first, i / (SEATS - 1), 1 + i % (SEATS - 1));
        }
        end(GAME_NODE, (SEATS - 1) * INSTANCES);
    }

    private void leaveAll(final int first)
    {
        enterAll(SESSION_NODE, SEATS * INSTANCES);
        for (int i = 0; i < SEATS * INSTANCES; i++)
        {
            final long user = userOf(first, i / SEATS, i % SEATS);
            put(request(user).leave(instances + 1 + i / SEATS) - HEADER);
        }
        end(SESSION_NODE, SEATS * INSTANCES);
    }

    /** Every request is granted and has one reply, so event numbers equal request numbers. */
    private UserRequestWriter request(final long user)
    {
        final long received = requestSeqs[(int)user]++;
        return requests.begin(command, user, received + 1, received);
    }

    private void accept(final int first, final int instance, final int seat)
    {
        accepted.wrapAndApplyHeader(command, 0, header)
            .instanceId(instances + 1 + instance).userId(userOf(first, instance, seat))
            .eventSeq(SeatAcceptedEncoder.eventSeqNullValue());
        put(accepted.encodedLength());
    }

    /** User ids are assigned from 1, in the order of the logins. */
    private static long userOf(final int first, final int instance, final int seat)
    {
        return first + instance * SEATS + seat + 1;
    }

    private void enterAll(final int nodeId, final int count)
    {
        commands = batch.wrapAndApplyHeader(buffer, 0, header)
            .incarnation(1).firstCommandSeq(nextCommandSeqs[nodeId]).ackedEventSeq(lastEventSeq(nodeId)).nodeId(nodeId)
            .commandsCount(count);
    }

    private void put(final int encodedLength)
    {
        commands.next().putMessage(command, 0, HEADER + encodedLength);
    }

    private void end(final int nodeId, final int count)
    {
        nextCommandSeqs[nodeId] += count;
        sink.batch(buffer, HEADER + batch.encodedLength());
    }

    private long lastEventSeq(final int nodeId)
    {
        final NodeView nodes = engine.nodes();
        for (int slot = 0; slot < nodes.slotsUsed(); slot++)
        {
            if (nodes.isTaken(slot) && nodes.nodeId(slot) == nodeId)
            {
                return nodes.outbox(slot).lastSeq();
            }
        }
        return 0;
    }
}
