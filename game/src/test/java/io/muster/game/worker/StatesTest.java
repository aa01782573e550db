package io.muster.game.worker;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;

import static io.muster.game.worker.WorkerFixture.LIMITS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Tests the delivery of states: a player receives the newest value of each key, and never loses its seat by them. */
class StatesTest
{
    private static final int GAME = 7;
    private static final int ANN = 11;
    private static final int NODE = 3;
    private static final int GRACE_MS = 15_000;

    private final WorkerFixture fixture = new WorkerFixture(LIMITS, new StateSendingGame.Type());

    @BeforeEach
    void seatAPlayer()
    {
        fixture.start(GAME, "showcase", 2);
        fixture.offer(GAME, ANN, 0, "ann");
        fixture.work();
        fixture.commands();
    }

    @Test
    void shouldSendOnlyTheNewestStateAfterALongDisconnect()
    {
        fixture.attach(NODE, GAME, ANN, 1, 0);
        fixture.advance(100);
        fixture.packets();
        fixture.detach(GAME, ANN, 1);
        fixture.advance(GRACE_MS);
        assertEquals(List.of(), fixture.packets());
        assertEquals(List.of(), fixture.commands(), "the player keeps its seat");

        fixture.attach(NODE, GAME, ANN, 2, 0);
        fixture.work();
        assertEquals(List.of("3 attached 0", "3 state 453/0 key 5 tick 453 inputs 0"), fixture.packets());
    }

    @Test
    void shouldRemoveADisconnectedPlayerWhenTheSameDataAreSentAsEvents()
    {
        fixture.attach(NODE, GAME, ANN, 1, 0);
        fixture.input(GAME, ANN, 1, "events");
        fixture.advance(100);
        fixture.detach(GAME, ANN, 1);
        fixture.advance(GRACE_MS);
        assertEquals(List.of("released 11"), fixture.commands());
    }

    @Test
    void shouldSendAStateAgainUntilItIsAcknowledged()
    {
        fixture.attach(NODE, GAME, ANN, 1, 0);
        fixture.advance(30);
        fixture.input(GAME, ANN, 1, "nothing");
        fixture.advance(70);
        assertEquals("3 state 1/0 key 5 tick 1 inputs 0", fixture.packets().get(1));

        fixture.advance(1_000);
        assertTrue(fixture.packets().contains("3 state 1/0 key 5 tick 1 inputs 0"));
        fixture.ackState(GAME, ANN, 1);
        fixture.advance(2_000);
        assertTrue(fixture.packets().stream().noneMatch((packet) -> packet.contains("state")));
    }

    @Test
    void shouldAcceptLongInputsIfTheGameTypeAllowsThem()
    {
        fixture.attach(NODE, GAME, ANN, 1, 0);
        fixture.input(GAME, ANN, 1, 0, new byte[4096]);
        fixture.advance(100);
        assertTrue(fixture.packets().contains("3 state 1/0 key 5 tick 1 inputs 4096"));
    }
}
