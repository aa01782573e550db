package io.muster.game.host;

import io.muster.game.dispatch.WorkerPool;
import io.muster.game.worker.WorkerChannel;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Tests a node of which one worker is blocked in a game. */
class StuckWorkerTest
{
    private static final int INSTANCES = 20;

    private final HostFixture fixture = new HostFixture();

    @BeforeEach
    void runInstancesOnBothWorkers()
    {
        fixture.master.listener.onRegistered(1_000);
        start(1);
        fixture.master.received.clear();
    }

    @Test
    void shouldStartNewInstancesOnTheOtherWorker()
    {
        fixture.stuckWorker = 0;
        fixture.advance(1_900);
        assertEquals(List.of(), fixture.master.received);

        fixture.advance(300);
        assertEquals(List.of(), fixture.master.received);
        assertEquals(1, fixture.reports.workers.size());
        assertTrue(fixture.reports.workers.get(0).startsWith("stuck in "));

        start(1 + INSTANCES);
        assertEquals(INSTANCES, count("started "));
    }

    @Test
    void shouldAbandonItsInstancesAndRestartWhenTheGameReturns()
    {
        fixture.stuckWorker = 0;
        fixture.advance(29_000);
        assertEquals(0, count("ended "));

        fixture.advance(2_000);
        final long ended = count("ended ");
        assertTrue(ended > 0 && ended < INSTANCES, ended + " of " + INSTANCES);
        assertEquals("abandoned " + ended, fixture.reports.workers.get(1));
        assertEquals(0, count("capacity"));

        fixture.master.received.clear();
        fixture.stuckWorker = -1;
        fixture.advance(200);
        assertEquals(List.of(), fixture.master.received, "no command of the abandoned instances");
        assertEquals("returned", fixture.reports.workers.get(2));
        assertEquals(INSTANCES - ended, fixture.counted.instances.get());

        start(1 + INSTANCES);
        assertEquals(2 * INSTANCES - ended, fixture.counted.instances.get());
    }

    @Test
    void shouldAvoidAWorkerInALongStepBeforeItCountsAsStuck()
    {
        final WorkerPool pool =
            new WorkerPool(Stream.generate(() -> WorkerChannel.ofBytes(1 << 16, 1 << 16)).limit(3).toList());
        pool.at(0).isStuck = true;
        pool.at(1).isInLongStep = true;

        LongStream.rangeClosed(1, INSTANCES).forEach(pool::assign);

        assertEquals(INSTANCES, pool.at(2).instanceCount());
    }

    @Test
    void shouldReportZeroCapacityAfterEachRegistrationWhileAllAreStuck()
    {
        fixture.areAllStuck = true;
        fixture.advance(2_200);
        fixture.master.listener.onRegistered(1_000);
        fixture.work();
        assertEquals(2, count("capacity 0"));
    }

    /** A slow worker delays the events of the master; nothing is lost, and the node keeps its instances. */
    @Test
    void shouldAcceptNoMoreEventsWhileAWorkerHasManyWaiting()
    {
        fixture.stuckWorker = 0;
        int offers = 0;
        while (fixture.master.listener.hasRoom())
        {
            offers++;
            for (int id = 1; id <= INSTANCES; id++)
            {
                fixture.master.sendEvent(fixture.master.messages.offerSeat(id, offers, 0, "player"));
                fixture.master.sendEvent(fixture.master.messages.vacateSeat(id, offers));
            }
        }
        assertTrue(offers > 100, offers + " offers for each instance");

        fixture.stuckWorker = -1;
        fixture.work();
        assertTrue(fixture.master.listener.hasRoom());
        assertEquals(INSTANCES * (long)offers, count("accepted "));
        assertEquals(INSTANCES, fixture.counted.instances.get());
        assertEquals(List.of(), fixture.reports.workers);
    }

    /** The other workers continue until the stuck one is abandoned. */
    @Test
    void shouldAcceptEventsWhileAWorkerIsStuck()
    {
        fixture.stuckWorker = 0;
        fixture.advance(2_200);
        for (int i = 1; i <= 10_000; i++)
        {
            fixture.master.sendEvent(fixture.master.messages.offerSeat(1 + i % INSTANCES, i, 0, "player"));
        }
        assertTrue(fixture.master.listener.hasRoom());
    }

    private void start(final long firstId)
    {
        for (long id = firstId; id < firstId + INSTANCES; id++)
        {
            fixture.master.sendEvent(fixture.master.messages.startInstance(id, "parrot", 2));
        }
        fixture.work();
    }

    private long count(final String prefix)
    {
        return fixture.master.received.stream().filter((command) -> command.startsWith(prefix)).count();
    }
}
