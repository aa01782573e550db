package io.muster.session.gateway;

import io.muster.node.play.TickPace;
import io.muster.node.status.Counters;
import io.muster.session.overload.Overload;
import io.muster.session.overload.SeatAdmission;
import io.muster.session.ring.InboundRing;
import io.netty.channel.IoHandle;
import io.netty.channel.IoHandler;
import io.netty.channel.IoHandlerContext;
import io.netty.channel.IoRegistration;
import io.netty.channel.ManualIoEventLoop;
import org.agrona.concurrent.CachedNanoClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The interval is an hour, so a missed wake-up would hang a test. */
class GatheringIoHandlerTest
{
    private static final long GATHER_NS = TimeUnit.HOURS.toNanos(1);

    private final CachedNanoClock clock = new CachedNanoClock();
    private final TickPace pace = new TickPace();
    private final InboundRing inbound = new InboundRing(1 << 16);
    private final Overload overload = new Overload(true);
    private final ManualIoEventLoop loop = new ManualIoEventLoop(null, (executor) ->
        new GatheringIoHandler(new OneReady(), clock, GATHER_NS, pace.addReader(), inbound, overload));

    @Test
    void shouldServeAFewSocketsAtOnceAndTheOthersInTheNextInterval()
    {
        serveUntilThePause();
        clock.advance(GATHER_NS - 1);
        assertEquals(0, loop.runNow());

        clock.advance(1);
        assertEquals(1, loop.runNow());
    }

    @Test
    void shouldReadForATickOfItsProcessAndWakeTheAgent()
    {
        final AtomicInteger wakeUps = new AtomicInteger();
        inbound.onWritten(wakeUps::incrementAndGet);
        pace.addWorker(() -> GATHER_NS / 2);
        serveUntilThePause();

        clock.advance(GATHER_NS / 2 - 1);
        assertEquals(0, loop.runNow());
        assertEquals(0, wakeUps.get());
        clock.advance(1);
        assertEquals(1, loop.runNow());
        assertEquals(1, wakeUps.get());
    }

    @ParameterizedTest
    @CsvSource({ "true, worker", "false, agent" })
    void shouldWakeOnlyTheWorkerIfTheAgentsHaveNothingToRoute(final boolean isInboxEmpty, final String expected)
    {
        final List<String> woken = new ArrayList<>();
        inbound.onWritten(() -> woken.add("agent"));
        pace.wakeWorkersBy(() -> woken.add("worker"));
        pace.setInbox(() -> isInboxEmpty);
        pace.addWorker(() -> GATHER_NS / 2);
        serveUntilThePause();

        clock.advance(GATHER_NS / 2);
        loop.runNow();

        assertEquals(List.of(expected), woken);
        assertEquals(isInboxEmpty, pace.isRouted(GATHER_NS / 2));
    }

    @Test
    void shouldEndThePauseForEveryTask() throws InterruptedException
    {
        serveUntilThePause();
        final AtomicInteger done = new AtomicInteger();
        final Thread agent = new Thread(() ->
        {
            for (int i = 0; i < 2_000; i++)
            {
                loop.submit(done::incrementAndGet).syncUninterruptibly();
            }
        });
        agent.start();

        int handled = 0;
        while (done.get() < 2_000)
        {
            handled += loop.run(0);
        }
        agent.join();
        assertEquals(2_000, handled, "only tasks, and no sockets");
    }

    @Test
    void shouldLimitTheSeatsWhenTheLoopNeverPauses()
    {
        final SeatAdmission admission =
            new SeatAdmission(overload, () -> 1_000, () -> 300, new Counters().counter("waits", ""));
        serveUntilThePause();
        assertTrue(admission.tryAdmit(clock.nanoTime()));

        for (int i = 0; i < 2; i++)
        {
            clock.advance(GATHER_NS);
            serveEagerReads();
        }

        assertFalse(admission.tryAdmit(clock.nanoTime()));
    }

    private void serveUntilThePause()
    {
        loop.setOwningThread(Thread.currentThread());
        serveEagerReads();
    }

    private void serveEagerReads()
    {
        for (int i = 0; i < GatheringIoHandler.EAGER_READS; i++)
        {
            assertEquals(1, loop.runNow());
        }
    }

    /** Always has one socket to serve. */
    private static final class OneReady implements IoHandler
    {
        @Override
        public int run(final IoHandlerContext context)
        {
            return 1;
        }

        @Override
        public IoRegistration register(final IoHandle handle)
        {
            throw new UnsupportedOperationException();
        }

        @Override
        public void wakeup()
        {
        }

        @Override
        public boolean isCompatible(final Class<? extends IoHandle> handleType)
        {
            return false;
        }
    }
}
