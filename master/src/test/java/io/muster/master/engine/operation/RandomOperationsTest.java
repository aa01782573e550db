package io.muster.master.engine.operation;

import io.muster.codecs.BeginOperationEncoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.CancelOperationEncoder;
import io.muster.codecs.DeadlineAction;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.OperationKind;
import io.muster.codecs.OperationState;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.TargetKind;
import io.muster.codecs.UpdateOperationEncoder;
import io.muster.master.engine.BatchBuilder;
import io.muster.master.engine.TestLog;
import io.muster.master.engine.TestNode;
import io.muster.master.engine.findrecords.FindRecordsBuilder;
import io.muster.master.engine.findrecords.QueryResult;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Random;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Random operations, valid and malformed, while players and nodes come and go. Replicas must agree at each step. */
class RandomOperationsTest
{
    private static final int RUNS = 40;
    private static final int STEPS = 400;
    private static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH;

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[1024]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private Random random;
    private TestLog log;
    private List<TestNode> nodes;

    @Test
    void shouldEndEachCancelledOperationAndFindEachMovedPlayer()
    {
        for (long seed = 1; seed <= RUNS; seed++)
        {
            try
            {
                run(seed);
            }
            catch (final RuntimeException | AssertionError failure)
            {
                throw new AssertionError("seed " + seed, failure);
            }
        }
    }

    private void run(final long seed)
    {
        random = new Random(seed);
        log = new TestLog();
        nodes = List.of(TestNode.session(log, 1).up(), TestNode.session(log, 2).up(),
            TestNode.game(log, 3, 3, "arena").up(), TestNode.game(log, 4, 3, "arena").up());
        for (int i = 0; i < STEPS; i++)
        {
            step();
            if (i == STEPS / 2)
            {
                log.addRestoredReplica();
            }
        }
        for (int id = 1; id <= STEPS; id++)
        {
            log.apply(buffer, cancel(id));
        }
        for (int seconds = 0; seconds < 620; seconds++)
        {
            log.advanceByOneTick(1_000);
        }
        assertEquals(0, log.engine().users());
        expectNone(new FindRecordsBuilder("operations").equal("state", "running"));
        expectNone(new FindRecordsBuilder("operations").equal("state", "paused"));
        expectNone(new FindRecordsBuilder("operations").range("away", 1, Long.MAX_VALUE));
        expectNone(new FindRecordsBuilder("operations").range("away", Long.MIN_VALUE, -1));
    }

    private void expectNone(final FindRecordsBuilder query)
    {
        assertEquals(List.of(), QueryResult.of(log.engine(), query.columns("id", "kind", "away"), log.position()).rows);
    }

    private void step()
    {
        final int index = random.nextInt(nodes.size());
        final TestNode node = nodes.get(index);
        switch (random.nextInt(12))
        {
            case 0, 1 -> log.apply(buffer, begin());
            case 2 -> log.apply(buffer, update());
            case 3 -> log.apply(buffer, cancel(random.nextInt(20)));
            case 4 -> applyMalformed();
            case 5 -> passTime();
            case 6 -> restart(node);
            default -> node.send(index < 2 ? this::addSessionCommand : this::addGameCommand);
        }
        node.receive();
    }

    private void passTime()
    {
        log.advanceByOneTick(random.nextInt(1_000));
        nodes.forEach(TestNode::heartbeat);
        if (random.nextInt(5) == 0)
        {
            log.changeLeader(random.nextInt(3));
        }
    }

    private void restart(final TestNode node)
    {
        if (random.nextInt(4) == 0)
        {
            node.register();
        }
    }

    private void addSessionCommand(final BatchBuilder batch)
    {
        final int user = 1 + random.nextInt(8);
        final int connection = random.nextInt(3);
        switch (random.nextInt(7))
        {
            case 0, 1 -> batch.enter(connection, user, "user" + user);
            case 2 -> batch.resume(connection, user, 0);
            case 3 -> batch.detach(user, connection);
            case 4, 5 -> batch.create(user, random.nextInt(100), "arena", 0);
            default -> batch.reportDrain(random.nextInt(2));
        }
    }

    private void addGameCommand(final BatchBuilder batch)
    {
        final int instance = 1 + random.nextInt(20);
        switch (random.nextInt(4))
        {
            case 0 -> batch.started(instance);
            case 1 -> batch.accepted(instance, 1 + random.nextInt(8));
            case 2 -> batch.ended(instance);
            default -> batch.reportDrain(random.nextInt(2));
        }
    }

    private void applyMalformed()
    {
        final int length = random.nextInt(3) == 0 ? begin() : random.nextBoolean() ? update() : cancel(1);
        for (int i = random.nextInt(3); i >= 0; i--)
        {
            buffer.putByte(HEADER + random.nextInt(length - HEADER), (byte)random.nextInt(256));
        }
        log.apply(buffer, random.nextInt(4) == 0 ? random.nextInt(length) : length);
    }

    private int begin()
    {
        final OperationKind kind = random.nextBoolean() ? OperationKind.DRAIN :
            OperationKind.get((short)(1 + random.nextInt(16)));
        final boolean isOfMasters = switch (kind)
        {
            case PROMOTE, DEMOTE, DRAIN, KICK, CLOSE_INSTANCE -> true;
            default -> false;
        };
        return HEADER + new BeginOperationEncoder().wrapAndApplyHeader(buffer, 0, header)
            .operationKey(1 + random.nextInt(200))
            .target(1 + random.nextInt(5))
            .targetKind(kind == OperationKind.DRAIN ? TargetKind.NODE : TargetKind.get((short)random.nextInt(5)))
            .timeoutMs(1 + random.nextInt(20_000))
            .kind(kind)
            .leaseMs(isOfMasters ? 0 : 1_000 + random.nextInt(5_000))
            .executor(isOfMasters ? 0 : 1 + random.nextInt(2))
            .partOf(random.nextInt(3))
            .spreadMs(random.nextInt(1_000))
            .atDeadline(DeadlineAction.get((short)random.nextInt(3)))
            .allowsJoins(BooleanType.get((short)random.nextInt(2)))
            .isKept(BooleanType.get((short)random.nextInt(2)))
            .isForced(BooleanType.get((short)random.nextInt(2)))
            .requestedBy("ada").reason("").parameters("").encodedLength();
    }

    private int update()
    {
        return HEADER + new UpdateOperationEncoder().wrapAndApplyHeader(buffer, 0, header)
            .operationId(random.nextInt(20))
            .executor(1 + random.nextInt(2))
            .done(random.nextInt(5))
            .total(5)
            .code(RefusalCode.NONE)
            .state(OperationState.get((short)(1 + random.nextInt(6))))
            .phase("copying").encodedLength();
    }

    private int cancel(final int id)
    {
        return HEADER + new CancelOperationEncoder().wrapAndApplyHeader(buffer, 0, header)
            .operationId(id).requestedBy("eve").encodedLength();
    }
}
