package io.muster.world.service;

import io.muster.codecs.EffectKind;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.Trigger;
import io.muster.codecs.world.StoreLimits;
import io.muster.world.store.LedgerEntry;
import io.muster.world.store.MemoryStore;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import static io.muster.world.service.ScriptedNode.add;
import static io.muster.world.service.ScriptedNode.inBag;
import static io.muster.world.service.ScriptedNode.ran;
import static io.muster.world.service.ScriptedNode.refused;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Numbered sends from the account 2 to the account 1. */
class WorkRoundTest
{
    private final AtomicLong nowMs = new AtomicLong(1_000_000);
    private final AtomicInteger operations = new AtomicInteger();
    private final MemoryStore store = new MemoryStore(nowMs::get, (task) ->
    {
        operations.incrementAndGet();
        task.run();
    }, 1);
    private final ScriptedNode node = new ScriptedNode(store, nowMs::get, 1).offering(Trigger.TIMER);

    @Test
    void shouldApplyManySendsInTheirOrderWithFewCommits()
    {
        answer((number) -> ran("", add("coins", number)));

        send(1, 320);

        assertEquals(LongStream.rangeClosed(1, 320).boxed().toList(), applied());
        assertTrue(operations.get() < 100, operations + " operations");
    }

    @Test
    void shouldTakeARepeatAmongOtherSendsOnce()
    {
        answer((number) -> ran("", add("coins", number)));
        send(3, 4);

        send(1, 6);

        assertEquals(List.of(3L, 4L, 1L, 2L, 5L, 6L), applied());
    }

    @Test
    void shouldNotLetASendOvertakeOneThatWaitsForAGameNode()
    {
        answer((number) -> number == 5 ? refused(RefusalCode.SERVICES_AWAY, "") : ran("", add("coins", number)));
        send(1, 9);
        assertEquals(List.of(1L, 2L, 3L, 4L), applied());
        final String key = node.runs.getLast().key();

        answer((number) -> ran("", add("coins", number)));
        nowMs.addAndGet(1_000);
        node.resultOf(node.parts.due.visit(1));

        assertEquals(LongStream.rangeClosed(1, 9).boxed().toList(), applied());
        assertEquals(key, node.runs.get(5).key());
    }

    @Test
    void shouldApplyTheOtherSendsOfABatchThatTheStoreRefuses()
    {
        answer((number) -> ran("", add("coins", number), inBag(EffectKind.PUT, number == 5 ? "" : "d", "")));

        send(1, 7);

        assertEquals(List.of(1L, 2L, 3L, 4L, 6L, 7L), applied());
    }

    @Test
    void shouldGiveASendThatLeavesItsBatchNoNewDraw()
    {
        answer((number) -> number % 3 == 0 ?
            ran("", new Run.Effect(EffectKind.CLAIM, 0, "", 0, 0, ("" + number).getBytes(UTF_8))) : ran(""));

        send(1, 30);

        assertTrue(node.runs.size() > 30);
        assertEquals(30, node.runs.stream().map(ScriptedNode.Input::key).distinct().count());
    }

    @Test
    void shouldLetAFactShowWhatTheEarlierSendsHaveStored()
    {
        final List<Integer> stored = new ArrayList<>();
        answer((number) ->
        {
            if (!node.runs.getLast().hasFacts())
            {
                return ran("", new Run.Effect(EffectKind.WANT, StoreLimits.SERVICES, "obstacle 7", 0, 0, new byte[0]));
            }
            stored.add(applied().size());
            return ran("", add("coins", number));
        });

        send(1, 6);

        assertEquals(List.of(0, 1, 2, 3, 4, 5), stored);
    }

    @Test
    void shouldNotRunABatchForEachSendThatTheStoreRefuses()
    {
        answer((number) -> ran("", inBag(EffectKind.PUT, "", "")));

        send(1, 100);

        assertTrue(node.runs.size() < 2 * 100, node.runs.size() + " runs");
    }

    @Test
    void shouldRunANewSendBeforeTheRepeatsOfFailedOnes()
    {
        answer((number) -> number <= 100 ? refused(RefusalCode.CALL_FAILED, "") : ran("", add("coins", number)));
        send(1, 100);
        nowMs.addAndGet(1_000);
        node.runs.clear();
        node.parts.due.visit(1);
        while (node.runs.isEmpty())
        {
            node.step();
        }

        send(101, 101);

        assertTrue(node.runs.stream().map(ScriptedNode.Input::arguments).toList().indexOf("101") < 3);
        assertEquals(List.of(101, List.of(101L)), List.of(node.runs.size(), applied()));
    }

    private void answer(final LongFunction<Run> method)
    {
        node.method = (input) -> method.apply(Long.parseLong(input.arguments()));
    }

    private void send(final int first, final int last)
    {
        IntStream.rangeClosed(first, last).forEach((number) -> node.parts.inboxes.send(2,
            new Task(Task.Sort.SEND, 100 + number, 0, 0, 1, "TIMER buy", "" + number, null, null, 0)));
        for (int pauses = 0; pauses < 5; pauses++)
        {
            node.settle();
            node.nowNs += TimeUnit.MILLISECONDS.toNanos(10);
        }
    }

    private List<Long> applied()
    {
        return store.peekLedger(1).reversed().stream().map(LedgerEntry::delta).toList();
    }
}
