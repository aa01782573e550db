package io.muster.node.thread;

import org.junit.jupiter.api.Test;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Two threads pass a number back and forth. A single missed message would stop them for an hour. */
class WakeableIdleStrategyTest
{
    private static final int ROUNDS = 20_000;
    private static final long HOUR_NS = TimeUnit.HOURS.toNanos(1);

    private final WakeGroup group = new WakeGroup();
    private final AtomicInteger number = new AtomicInteger();

    private void passOn(final int parity, final Pause pause)
    {
        final WakeableIdleStrategy idleStrategy =
            new WakeableIdleStrategy(group, pause, () -> HOUR_NS, () -> number.get() % 2 == parity);
        group.add(idleStrategy);
        while (number.get() < ROUNDS)
        {
            final int present = number.get();
            final boolean isMine = present % 2 == parity && present < ROUNDS;
            if (isMine)
            {
                number.lazySet(present + 1);
            }
            idleStrategy.idle(isMine ? 1 : 0);
        }
        group.wakeOthersForReply(null);
    }

    private void runRounds(final Pause first, final Pause second) throws InterruptedException
    {
        final Thread other = new Thread(() -> passOn(1, second));
        other.start();
        passOn(0, first);
        other.join();
        assertEquals(ROUNDS, number.get());
    }

    @Test
    void shouldMissNoMessageWhileParking() throws InterruptedException
    {
        runRounds(new ParkPause(), new ParkPause());
    }

    @Test
    void shouldMissNoMessageWhileWaitingForADatagram() throws InterruptedException
    {
        try (DriverSockets sockets = new DriverSockets(new SleepLimit(System::nanoTime, 1)))
        {
            runRounds(sockets, new ParkPause());
        }
    }

    @Test
    void shouldWakeAThreadWithoutWorkOnlyForAReply()
    {
        final Pause counted = new Pause()
        {
            @Override
            public void await(final long ns)
            {
            }

            @Override
            public void end()
            {
                number.incrementAndGet();
            }
        };
        final WakeableIdleStrategy idleStrategy = new WakeableIdleStrategy(group, counted, () -> HOUR_NS, () -> false);
        group.add(idleStrategy);
        idleStrategy.idle(0);

        group.wakeOthers(null);
        assertEquals(0, number.get());
        group.wakeOthersForReply(null);
        assertEquals(1, number.get());
    }
}
