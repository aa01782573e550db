package io.muster.game.call;

import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RunCallEncoder;
import io.muster.codecs.Trigger;
import io.muster.game.runner.CallResult;
import io.muster.game.runner.ServiceSet;
import io.muster.game.service.Call;
import io.muster.game.service.Hook;
import io.muster.game.service.On;
import io.muster.game.service.Service;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The test runs the lane's threads by hand, so a run lasts until {@link #work}. */
@Timeout(60)
class MethodLaneTest
{
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final Semaphore ENTERED = new Semaphore(0);
    private static final Semaphore RELEASED = new Semaphore(0);

    private final Queue<Runnable> threads = new ArrayDeque<>();
    private final MethodLane lane = new MethodLane(threads::add);
    private long nowNs;
    private long callId;

    @Service
    static final class Maze
    {
        record Order(String kind)
        {
        }

        @On(Hook.TIMER)
        void build(final Call call, final Order order)
        {
            switch (order.kind)
            {
                case "huge" -> throw new OutOfMemoryError("Java heap space");
                case "wrong" -> throw new IllegalStateException();
                case "stuck" ->
                {
                    ENTERED.release();
                    RELEASED.acquireUninterruptibly();
                }
                default -> call.grant("mazes", 1);
            }
        }
    }

    @Test
    void shouldNotStartTheRepeatOfACallThatIsStopped()
    {
        add(1, "huge");
        final PendingRun repeat = add(1, "huge");
        assertEquals(1, threads.size());

        work();

        assertEquals("call 1 has failed; retry in 1 s", repeat.result.text());
    }

    @Test
    void shouldRefuseOnlyTheAccountWhoseCallStillRuns() throws InterruptedException
    {
        final PendingRun stuck = add(1, "stuck");
        final Thread thread = new Thread(threads.remove());
        thread.start();
        ENTERED.acquire();
        IntStream.range(0, PendingRun.PERIODS_MAX).forEach(stuck::expire);
        advance(MethodLane.FORGET_NS);

        assertEquals("call 1 has failed, and still runs", call(1, "stuck").text());
        assertEquals(CallResult.NONE, call(2, "small").code());

        RELEASED.release();
        thread.join();
        advance(SECOND_NS);
        assertEquals(CallResult.NONE, call(1, "small").code());
    }

    @Test
    void shouldDoubleThePauseOfAnAccountAndForgetItLater()
    {
        for (final int pauseS : List.of(1, 2, 4, 8, 16, 32, 60, 60))
        {
            call(1, "huge");
            assertTrue(call(1, "huge").text().endsWith("retry in " + pauseS + " s"));
            assertEquals(CallResult.NONE, call(2, "small").code());
            advance(pauseS * SECOND_NS);
        }

        assertFalse(lane.prune(nowNs));
        assertTrue(lane.prune(nowNs + MethodLane.FORGET_NS));
    }

    @Test
    void shouldLetOtherArgumentsWaitForAShortPause()
    {
        call(1, "huge");
        final PendingRun next = add(1, "small");
        work();
        assertFalse(next.isAnswered());

        advance(SECOND_NS);
        work();

        assertEquals(CallResult.NONE, next.result.code());
    }

    @Test
    void shouldPauseNeitherAfterAnExceptionNorForOtherCallersOfTheAccountZero()
    {
        call(1, "wrong");
        call(0, "huge");

        assertEquals(CallResult.NONE, call(1, "small").code());
        assertEquals(CallResult.NONE, call(0, "small").code());
        assertTrue(add(0, "huge").isRefused);
    }

    @Test
    void shouldAddThreadsBesideSlowRunsUpToTheLimit()
    {
        IntStream.rangeClosed(1, 2 * MethodLane.THREADS_MAX).forEach((account) -> add(account, "small"));
        for (int round = 1; round < 8; round++)
        {
            assertEquals(Math.min(round * MethodLane.FRESH_MAX, MethodLane.THREADS_MAX), threads.size());
            advance(MethodLane.SLOW_NS);
        }
    }

    private CallResult call(final long accountId, final String kind)
    {
        final PendingRun run = add(accountId, kind);
        work();
        return run.result;
    }

    private PendingRun add(final long accountId, final String kind)
    {
        final RunCallEncoder message = new RunCallEncoder()
            .wrapAndApplyHeader(new ExpandableArrayBuffer(), 0, new MessageHeaderEncoder())
            .callId(++callId).accountId(accountId).trigger(Trigger.TIMER);
        message.balancesCount(0);
        message.collectionsCount(0);
        message.documentsCount(0);
        message.name("Order").arguments("{\"kind\":\"" + kind + "\"}");
        final PendingRun run = new PendingRun(message.buffer().byteArray(), nowNs, (answered) -> {});
        run.services = ServiceSet.of(Maze.class);
        lane.add(run, nowNs);
        return run;
    }

    private void advance(final long durationNs)
    {
        nowNs += durationNs;
        lane.poll(nowNs);
    }

    private void work()
    {
        while (!threads.isEmpty())
        {
            threads.remove().run();
        }
    }
}
