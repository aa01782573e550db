package io.muster.game.host;

import io.muster.codecs.DeclareSamplesDecoder;
import io.muster.codecs.NodeKind;
import io.muster.codecs.RefusalCode;
import io.muster.game.dispatch.WorkerPool;
import io.muster.game.worker.WorkerAgent;
import io.muster.game.worker.WorkerChannel;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class GameAgentTest
{
    private static final int NODE = 1;

    private final HostFixture fixture = new HostFixture();

    @Test
    void shouldRunAGameFromItsStartToItsEnd()
    {
        fixture.seat(7, "parrot", 2, 11);
        assertEquals(List.of("started 7", "accepted 11"), fixture.master.received);
        assertEquals(List.of("1 attached 0"), fixture.packets());

        fixture.input(NODE, 7, 11, 1, "e!");
        fixture.input(NODE, 7, 11, 2, "q");
        fixture.advance(100);
        assertEquals(List.of("1 output 1/2 e!"), fixture.packets());

        fixture.deliver(NODE, fixture.messages.seatAck(7, 11, 1));
        fixture.work();
        assertEquals(List.of("started 7", "accepted 11", "over 7", "ended 7"), fixture.master.received);
    }

    @Test
    void shouldWakeAWorkerForAnAttachmentOrManyInputsButNotForOneInput()
    {
        fixture.seat(7, "parrot", 2, 11);
        fixture.input(NODE, 7, 11, 1, "e!");
        assertEquals(0, wokenWorkers());

        fixture.attach(NODE, 7, 11);
        assertEquals(1, wokenWorkers());
        fixture.work();
        assertEquals(0, wokenWorkers());

        for (int seq = 2; seq < 20; seq++)
        {
            fixture.input(NODE, 7, 11, seq, "e".repeat(1_000));
        }
        assertEquals(1, wokenWorkers());
    }

    private long wokenWorkers()
    {
        fixture.agent.doWork();
        return fixture.host.workers().stream().filter(WorkerAgent::hasUrgent).count();
    }

    @Test
    void shouldDeclareAttributesAndTagsFirstInEachIncarnation()
    {
        fixture.master.isFull = true;
        fixture.master.listener.onRegistered(1_000);
        fixture.seat(7, "parrot", 2, 11);
        assertEquals(List.of(), fixture.master.received);

        fixture.master.isFull = false;
        fixture.work();
        final List<String> expected = List.of(
            "declared parrot map:KEYWORD rating:INTEGER #ranked #open",
            "declared arena hall:KEYWORD ends-tick:INTEGER #fresh", "template " + DeclareSamplesDecoder.TEMPLATE_ID);
        assertEquals(expected, fixture.master.received.subList(0, 3));
        assertEquals(List.of("started 7", "accepted 11"), fixture.master.received.subList(3, 5));

        fixture.master.received.clear();
        fixture.master.listener.onDown(RefusalCode.LEASE_EXPIRED);
        fixture.master.listener.onRegistered(1_000);
        fixture.work();
        assertEquals(expected, fixture.master.received);
    }

    @Test
    void shouldDistributeInstancesEvenlyOverWorkers()
    {
        for (int id = 2; id <= 400; id += 2)
        {
            fixture.master.sendEvent(fixture.master.messages.startInstance(id, "parrot", 2));
        }
        final WorkerPool workers = new WorkerPool(
            List.of(WorkerChannel.ofBytes(1024, 1024), WorkerChannel.ofBytes(1024, 1024)));
        for (int id = 2; id <= 400; id += 2)
        {
            workers.assign(id);
        }
        fixture.work();

        assertEquals(200, fixture.counted.instances.get());
        assertEquals(100, workers.at(0).instanceCount(), 20);
    }

    @Test
    void shouldQueueCommandsWhileTheLinkIsFull()
    {
        fixture.master.isFull = true;
        fixture.seat(7, "parrot", 2, 11);
        fixture.advance(100);
        assertEquals(List.of(), fixture.master.received);

        fixture.master.isFull = false;
        fixture.work();
        assertEquals(List.of("started 7", "accepted 11"), fixture.master.received);
    }

    @Test
    void shouldSendNoCommandsOfAnEarlierIncarnation()
    {
        fixture.master.listener.onRegistered(3_000);
        assertTrue(fixture.agent.isRegistered());
        fixture.master.isFull = true;
        fixture.seat(7, "parrot", 2, 11);

        fixture.master.listener.onDown(RefusalCode.LEASE_EXPIRED);
        assertFalse(fixture.agent.isRegistered());
        fixture.master.isFull = false;
        fixture.work();
        assertEquals(List.of(), fixture.master.received);
        assertEquals(0, fixture.counted.instances.get());

        fixture.seat(8, "parrot", 2, 11);
        assertEquals(List.of("started 8", "accepted 11"), fixture.master.received);
        fixture.input(NODE, 7, 11, 1, "e");
        fixture.work();
        assertTrue(fixture.packets().contains("1 refused INSTANCE_ENDED"));
    }

    @Test
    void shouldConnectToTheNodesThatTheMasterReports()
    {
        fixture.master.sendEvent(fixture.master.messages.nodeUp(1, NodeKind.SESSION, "host:1"));
        fixture.master.sendEvent(fixture.master.messages.nodeUp(2, NodeKind.SESSION, "host:2"));
        fixture.master.sendEvent(fixture.master.messages.nodeGone(1));

        assertEquals(List.of("1=host:1", "2=host:2", "1 gone"), fixture.players.connections);
    }

    @Test
    void shouldRejectPacketsForUnknownInstancesOnKnownStreams()
    {
        fixture.input(5, 7, 11, 1, "e");
        fixture.work();
        assertEquals(List.of(), fixture.packets());

        fixture.attach(5, 7, 11);
        fixture.input(5, 7, 11, 1, "e");
        fixture.work();
        assertEquals(List.of("5 refused INSTANCE_UNKNOWN", "5 refused INSTANCE_UNKNOWN"), fixture.packets());
    }

    @Test
    void shouldLimitTheNumberOfKnownStreams()
    {
        for (int stream = 1; stream <= 3 * PacketRouter.STREAMS_MAX; stream++)
        {
            fixture.deliver(stream, fixture.messages.attachSeat(stream, 7, 11, 1, 0));
            fixture.work();
            assertEquals(List.of(stream + " refused INSTANCE_UNKNOWN"), fixture.packets());
        }
        fixture.input(3 * PacketRouter.STREAMS_MAX, 7, 11, 1, "e");
        fixture.work();
        assertEquals(1, fixture.packets().size());
    }

    @Test
    void shouldQueueEventsWhileAWorkersRingBufferIsFull()
    {
        for (int id = 1; id <= 1_000; id++)
        {
            fixture.master.sendEvent(fixture.master.messages.startInstance(id, "parrot", 2));
            fixture.master.sendEvent(fixture.master.messages.offerSeat(id, 10_000 + id, 0, "player " + id));
        }
        fixture.work();

        assertEquals(1_000, fixture.counted.seatsTaken.get());
    }

    @Test
    void shouldAcceptNoNewInstancesWhileMemoryIsShort()
    {
        fixture.master.listener.onRegistered(1_000);
        fixture.work();
        fixture.master.received.clear();
        fixture.counted.bufferBytes.set(Runtime.getRuntime().maxMemory() / 4);
        fixture.advance(200);
        assertEquals(List.of("capacity 0"), fixture.master.received);

        fixture.counted.bufferBytes.set(0);
        fixture.advance(200);
        assertEquals(List.of("capacity 0", "capacity 1000"), fixture.master.received);
    }

    @Test
    void shouldDropPacketsWhileAWorkersRingBufferIsFull()
    {
        fixture.seat(7, "parrot", 2, 11);
        for (int i = 0; i < 100_000; i++)
        {
            fixture.input(NODE, 7, 11, 2, "e");
        }
        fixture.work();
        fixture.input(NODE, 7, 11, 1, "e");
        fixture.advance(200);

        assertTrue(fixture.packets().contains("1 output 1/1 e"));
    }

    @Test
    void shouldCloseItsConnections()
    {
        fixture.agent.onClose();

        assertTrue(fixture.master.isClosed && fixture.players.isClosed);
    }
}
