package io.muster.world.service;

import io.muster.codecs.Trigger;
import io.muster.codecs.world.StoreLimits;
import io.muster.world.store.Change;
import io.muster.world.store.Commit;
import io.muster.world.store.MemoryStore;
import io.muster.world.store.Write;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import static io.muster.world.service.ScriptedNode.ran;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** The hook of the result 40 for the account 1. */
class MatchEndsTest
{
    private final AtomicLong nowMs = new AtomicLong(1_000_000);
    private final MemoryStore store = new MemoryStore(nowMs::get);
    private final ScriptedNode node = new ScriptedNode(store, nowMs::get, 1).offering(Trigger.MATCH_ENDED);

    MatchEndsTest()
    {
        node.method = (input) -> ran("");
    }

    @Test
    void shouldRunAtOnceForAResultThatIsNotRated()
    {
        end(0);

        assertEquals(1, node.runs.size());
    }

    @Test
    void shouldWaitForTheRatingOfThatResult()
    {
        rate(39);
        end(40);
        advance(20_000);
        assertEquals(0, node.runs.size());

        rate(40);
        advance(16_000);

        assertEquals(1, node.runs.size());
    }

    @Test
    void shouldRunInTheEndAlthoughNoRatingComes()
    {
        end(40);
        advance(MatchEnds.WAIT_MS_MAX + 16_000);

        assertEquals(1, node.runs.size());
    }

    @Test
    void shouldWaitForTheLastSavesOfTheSeat()
    {
        store.read(1, 5, Set.of(), Set.of()).join();
        end(0);
        assertEquals(0, node.runs.size());

        store.write(new Write(1, 5, 1, 5, 0, true, List.of(), null)).join();
        node.parts.due.onSeatEnded(1);
        node.settle();

        assertEquals(1, node.runs.size());
    }

    private void end(final long resultId)
    {
        final Task hook = Task.run(7, nowMs.get(), Trigger.MATCH_ENDED, "", "{\"queue\":\"duel\"}");
        node.resultOf(node.parts.inboxes.add(1, hook.with(new Task.Hold(0, resultId, 0), 0)));
    }

    private void rate(final long resultId)
    {
        store.commit(Commit.of(1, Change.put(
            StoreLimits.RATINGS, "duel", StoreLimits.ANY_VERSION, ("{\"result\":" + resultId + "}").getBytes(UTF_8))));
    }

    private void advance(final long ms)
    {
        for (long passedMs = 0; passedMs < ms; passedMs += 500)
        {
            nowMs.addAndGet(500);
            node.nowNs += TimeUnit.MILLISECONDS.toNanos(500);
            node.parts.due.poll(node.nowNs);
            node.settle();
        }
    }
}
