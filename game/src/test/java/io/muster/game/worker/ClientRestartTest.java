package io.muster.game.worker;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Tests what a client gets that has lost everything but its identity. */
class ClientRestartTest
{
    private static final int GAME = 7;
    private static final int ANN = 11;
    private static final int BOB = 12;

    private final WorkerFixture fixture = new WorkerFixture(WorkerFixture.LIMITS);

    @BeforeEach
    void seatTwoPlayers()
    {
        fixture.summary = MessageSummary::inDetail;
        fixture.start(GAME, "parrot", 2);
        fixture.offer(GAME, ANN, 0, "ann");
        fixture.offer(GAME, BOB, 1, "bob");
        fixture.attach(1, GAME, ANN, 1, 0);
        fixture.work();
        fixture.commands();
        fixture.packets();
        fixture.scriptedGame().received.clear();
    }

    @Test
    void shouldSendItsNumbersTheUnacknowledgedOutputsAndEveryCurrentState()
    {
        play(ANN, "e1", "S1a", "B2b", "e2");
        fixture.ack(GAME, ANN, 1);
        fixture.ackState(GAME, ANN, 2);
        fixture.input(GAME, ANN, 5, "n");
        fixture.attach(2, GAME, ANN, 2, 0);
        fixture.work();

        assertPackets(
            "2 attached 5 outputs 1 states 2", "2 output 2/4 e2", "2 state 3/0 key 1 S1a", "2 state 4/3 key 2 B2b");
    }

    @Test
    void shouldSendTheNewestValueOfAKeyThatWasBothSentAndBroadcast()
    {
        play(ANN, "S1a", "B1b", "B2c", "S2d");
        fixture.ackState(GAME, ANN, 4);
        fixture.attach(2, GAME, ANN, 2, 0);
        fixture.work();

        assertPackets("2 attached 4 outputs 0 states 4", "2 state 5/0 key 2 S2d", "2 state 6/5 key 1 B1b");
    }

    @Test
    void shouldNotRepeatStatesForARepeatedAttachment()
    {
        play(ANN, "S1a");
        fixture.ackState(GAME, ANN, 1);
        fixture.attach(1, GAME, ANN, 1, 0);
        fixture.work();

        assertPackets("1 attached 1 outputs 0 states 1");
    }

    @Test
    void shouldNotShowLaterBroadcastsToAReleasedPlayer()
    {
        play(ANN, "B1a", "e1", "r");
        fixture.ackState(GAME, ANN, 1);
        play(BOB, "B1secret");
        fixture.attach(2, GAME, ANN, 2, 0);
        fixture.work();

        assertPackets("2 attached 3 outputs 0 states 1", "2 output 1/3 e1", "2 state 2/0 key 1 B1a");
    }

    @Test
    void shouldDropInputsAndAcknowledgementsOfTheEarlierConnection()
    {
        play(ANN, "e1");
        fixture.attach(1, GAME, ANN, 2, 0);
        fixture.messages.inputAttachment = 1;
        fixture.input(GAME, ANN, 2, "e-old");
        fixture.ack(GAME, ANN, 1);
        fixture.messages.inputAttachment = 2;
        fixture.input(GAME, ANN, 2, "e-new");
        fixture.attach(1, GAME, ANN, 2, 0);
        fixture.advance(100);

        assertCalls("input 0 e1", "input 0 e-new");
        assertEquals("1 attached 2 outputs 0 states 0", fixture.packets().get(2));
    }

    private void play(final long userId, final String... inputs)
    {
        for (int i = 0; i < inputs.length; i++)
        {
            fixture.input(GAME, userId, i + 1, inputs[i]);
        }
        fixture.advance(100);
        fixture.packets();
    }

    private void assertPackets(final String... expected)
    {
        assertEquals(List.of(expected), fixture.packets());
    }

    private void assertCalls(final String... expected)
    {
        assertEquals(List.of(expected), fixture.scriptedGame().received);
    }
}
