package io.muster.game.host;

import io.muster.game.journal.Journal;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Tests the memory for players that disconnect and leave their outputs behind. */
class DisconnectedPlayersTest
{
    private static final int KIB = 1024;
    private static final int NODE = 1;
    private static final int NODE_BYTES_MAX = 1024 * KIB;

    private final HostFixture fixture = new HostFixture(Journal.off(), "1m");

    @Test
    void shouldBufferFewerOutputsForADisconnectedPlayer()
    {
        begin(7, 1);
        causeOutputs(7, 1, 1, 10);
        assertEquals(1, fixture.counted.seatsTaken.get());

        disconnect(7, 1);
        causeOutputs(7, 1, 11, 1);
        assertEquals(0, fixture.counted.seatsTaken.get());
        assertTrue(fixture.master.received.contains("released 1"));
    }

    @Test
    void shouldBufferMoreOutputsForALongerGraceTime()
    {
        fixture.scriptedGames.graceSeconds = 60;
        begin(7, 1);
        causeOutputs(7, 1, 1, 10);
        disconnect(7, 1);
        causeOutputs(7, 1, 11, 10);
        causeOutputs(7, 1, 21, 11);
        assertEquals(0, fixture.counted.outputsDiscarded.get());

        causeOutputs(7, 1, 32, 1);
        assertEquals(8, fixture.counted.outputsDiscarded.get());
        assertEquals(1, fixture.counted.seatsTaken.get());
    }

    @Test
    void shouldLimitTheMemoryOfAllAndRecoverIt()
    {
        int refused = 0;
        for (int id = 1; id <= 200; id++)
        {
            begin(id, id);
            refused += fixture.master.received.contains("not started GAME_NODES_FULL") ? 1 : 0;
            causeOutputs(id, id, 1, 3);
            disconnect(id, id);
            assertTrue(fixture.counted.bufferBytes.get() <= NODE_BYTES_MAX, "instance " + id);
        }
        assertTrue(refused > 100, refused + " refused");

        for (int id = 1; id <= 200; id++)
        {
            fixture.master.sendEvent(fixture.master.messages.stopInstance(id));
            fixture.work();
        }
        fixture.advance(10_001);
        assertTrue(fixture.counted.bufferBytes.get() < NODE_BYTES_MAX / 2);
        begin(201, 201);
        assertEquals(List.of("started 201", "accepted 201"), fixture.master.received);
    }

    @Test
    void shouldKeepTheSeatsOfConnectedPlayersWhileMemoryIsShort()
    {
        begin(7, 1);
        begin(8, 2);
        causeOutputs(8, 2, 1, 1);
        disconnect(8, 2);
        fixture.master.received.clear();

        fixture.counted.bufferBytes.getAndAdd(NODE_BYTES_MAX * 3 / 4);
        causeOutputs(7, 1, 1, 1);
        causeOutputs(8, 2, 2, 1);
        assertEquals(List.of("released 2"), fixture.master.received);
        assertFalse(fixture.packets().contains("1 refused OUTPUTS_OVERRUN"));
    }

    private void begin(final long instanceId, final long userId)
    {
        fixture.master.received.clear();
        fixture.seat(instanceId, "parrot", 2, userId);
    }

    private void disconnect(final long instanceId, final long userId)
    {
        fixture.deliver(NODE, fixture.messages.detachSeat(instanceId, userId, 1));
        fixture.work();
    }

    /** The game sends an output of 4 KiB for each input. */
    private void causeOutputs(final long instanceId, final long userId, final long inputSeq, final int count)
    {
        for (int i = 0; i < count; i++)
        {
            fixture.input(NODE, instanceId, userId, inputSeq + i, "f");
        }
        fixture.advance(100);
    }
}
