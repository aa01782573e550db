package io.muster.world.service;

import io.muster.codecs.BooleanType;
import io.muster.codecs.CreateForCallerDecoder;
import io.muster.codecs.CreatedForCallerDecoder;
import io.muster.codecs.CreatedForCallerEncoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.world.link.SentMessages;
import io.muster.world.store.Change;
import io.muster.world.store.Commit;
import io.muster.world.store.MemoryStore;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The task of a call that has created an instance, between the store and the master. */
class CreationsTest
{
    private static final long ADA = 1;
    private static final long KEY = 77;
    private static final long NOW_MS = 1_000_000;
    private static final String CREATION = "CREATE cave party";
    private static final String REFUND = "RUN TIMER Refund";

    private final MemoryStore store = new MemoryStore(() -> NOW_MS);
    private final ScriptedNode node = node();
    private final Change task = new Task(Task.Sort.CREATE, KEY, 5, NOW_MS, 0, "cave party",
        "Refund {\"map\":\"ice\",\"level\":3} AQI= {\"note\":\"a key\"}", null, null, 0).put(NOW_MS);

    CreationsTest()
    {
        store.commit(Commit.of(ADA, task)).join();
    }

    @Test
    void shouldSendTheGameAndItsParameters()
    {
        node.parts.deliveries.deliverAll(ADA, List.of(task));

        final CreateForCallerDecoder command = new CreateForCallerDecoder()
            .wrapAndApplyHeader(SentMessages.of(node.parts.outbox).get(0), 0, new MessageHeaderDecoder());
        assertEquals(List.of(KEY, ADA, "cave", BooleanType.TRUE, NOW_MS + 60_000),
            List.of(command.key(), command.accountId(), command.gameType(), command.isForParty(), command.dueMs()));
        final CreateForCallerDecoder.AttributesDecoder attributes = command.attributes();
        assertEquals(Keyword.of("ice"), attributes.next().value());
        assertEquals(3, attributes.next().value());
        assertEquals(2, command.parametersLength());
    }

    @Test
    void shouldKeepTheTaskUntilThePlayerHasItsSeat()
    {
        node.parts.deliveries.deliverAll(ADA, List.of(task));
        reply(node, BooleanType.FALSE, RefusalCode.NONE);
        node.parts.agent.poll(TimeUnit.SECONDS.toNanos(1), 1);
        assertEquals(2, SentMessages.of(node.parts.outbox).size());
        assertEquals(List.of(CREATION), work());

        reply(node, BooleanType.TRUE, RefusalCode.NONE);

        assertEquals(List.of(), work());
    }

    @Test
    void shouldSendTheRecordForAFailureOnceThoughTwoNodesDoTheTask()
    {
        final ScriptedNode other = node();
        node.parts.deliveries.deliverAll(ADA, List.of(task));
        other.parts.deliveries.deliverAll(ADA, List.of(task));

        reply(node, BooleanType.TRUE, RefusalCode.SEAT_DECLINED);
        reply(other, BooleanType.TRUE, RefusalCode.SEAT_DECLINED);

        assertEquals(List.of(REFUND), work());
        assertEquals("{\"note\":\"a key\"}", Books.readWithInbox(store, ADA).join().work().get(0).task().text());
    }

    @Test
    void shouldLeaveTheTaskToALaterAttemptWhileTheMasterIsSilent()
    {
        final CompletableFuture<Void> attempt = node.parts.deliveries.deliverAll(ADA, List.of(task));

        for (int second = 1; second <= 10; second++)
        {
            node.parts.agent.poll(TimeUnit.SECONDS.toNanos(second), 1);
        }

        assertTrue(attempt.isCompletedExceptionally());
        assertEquals(List.of(CREATION), work());
    }

    private ScriptedNode node()
    {
        return new ScriptedNode(store, () -> NOW_MS, 1);
    }

    private static void reply(final ScriptedNode to, final BooleanType isDone, final RefusalCode code)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        new CreatedForCallerEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .key(KEY).instanceId(0).isDone(isDone).code(code);
        to.parts.creations.on(
            new CreatedForCallerDecoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderDecoder()));
        to.settle();
    }

    private List<String> work()
    {
        return Books.readWithInbox(store, ADA).join().work().stream()
            .map((it) -> it.task().kind() + " " + it.task().name()).toList();
    }
}
