package io.muster.game.worker;

import io.muster.codecs.SeatReason;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Tests that everything sent before the end of a seat arrives before the end, whoever ends the seat. */
class SeatClosingTest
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
    void shouldApplyTheLastInputInATickAndSendItsOutputBeforeTheReply()
    {
        fixture.input(GAME, ANN, 1, "e1");
        fixture.flush(GAME, ANN, 1, SeatReason.LEFT);
        fixture.work();
        assertPackets();

        fixture.advance(100);
        assertCalls("input 0 e1", "leave 0 LEFT");
        assertPackets("1 output 1/1 e1", "1 flushed");

        fixture.flush(GAME, ANN, 1, SeatReason.LEFT);
        fixture.work();
        fixture.vacate(GAME, ANN);
        fixture.flush(GAME, ANN, 1, SeatReason.LEFT);
        fixture.work();
        assertPackets("1 flushed", "1 flushed");
        assertCalls("input 0 e1", "leave 0 LEFT");
        assertCommands();
    }

    @Test
    void shouldNotConfirmTheLastInputsOfAnInstanceThatAStandbyMayContinue()
    {
        fixture.flush(99, ANN, 1, SeatReason.LEFT);
        fixture.work();

        assertPackets();
    }

    @Test
    void shouldAskForAMissingLastInput()
    {
        fixture.flush(GAME, ANN, 1, SeatReason.USER_GONE);
        fixture.work();
        assertPackets("1 attached 0 outputs 0 states 0");

        fixture.input(GAME, ANN, 1, "e1");
        fixture.advance(100);
        assertCalls("input 0 e1", "leave 0 USER_GONE");
    }

    @Test
    void shouldNotWaitForEverForAMissingInput()
    {
        fixture.flush(GAME, ANN, 1, SeatReason.LEFT);
        fixture.advance(1_900);
        assertCalls();

        fixture.advance(300);
        assertCalls("leave 0 LEFT");
    }

    @Test
    void shouldReleaseASeatWhosePlayerHasLeftAndComesBackWithoutItsRequest()
    {
        fixture.flush(GAME, ANN, 0, SeatReason.LEFT);
        fixture.advance(5_000);
        assertCommands();

        fixture.attach(1, GAME, ANN, 2, 0);
        fixture.advance(2_200);
        assertCommands("released 11 LEFT");
    }

    @Test
    void shouldLetTheMasterCloseTheSeatOfALeaverWhoseLastInputEndsTheGame()
    {
        fixture.input(GAME, ANN, 1, "q");
        fixture.flush(GAME, ANN, 1, SeatReason.LEFT);
        fixture.advance(100);
        assertPackets("1 flushed");
        assertCommands("over 7 INSTANCE_ENDED", "released 12 INSTANCE_ENDED");

        fixture.vacate(GAME, ANN);
        fixture.work();
        assertCommands("ended 7 INSTANCE_ENDED");
    }

    @Test
    void shouldApplyQueuedInputsBeforeTheMasterVacatesASeatOrStopsTheGame()
    {
        fixture.input(GAME, ANN, 1, "e1");
        fixture.work();
        fixture.vacate(GAME, ANN);
        fixture.input(GAME, BOB, 1, "e2");
        fixture.work();
        fixture.stop(GAME);
        fixture.work();

        assertCalls("input 0 e1", "leave 0 LEFT", "input 1 e2", "terminate");
        assertPackets("1 output 1/1 e1");
    }

    @Test
    void shouldDeliverTheOutputsOfTerminateWhenAnOperatorClosesTheInstance()
    {
        fixture.input(GAME, ANN, 1, "T");
        fixture.work();
        fixture.end(GAME, SeatReason.CLOSED_BY_OPERATOR, "repairs");
        fixture.advance(100);
        assertPackets("1 output 1/1 bye");
        assertCommands("over 7 CLOSED_BY_OPERATOR");

        fixture.ack(GAME, ANN, 1);
        fixture.work();
        assertCommands("released 11 CLOSED_BY_OPERATOR repairs");

        fixture.attach(2, GAME, BOB, 1, 0);
        fixture.ack(GAME, BOB, 1);
        fixture.work();
        assertPackets("2 attached 0 outputs 0 states 0", "2 output 1/0 bye");
        assertCommands("released 12 CLOSED_BY_OPERATOR repairs", "ended 7 CLOSED_BY_OPERATOR");
        assertEquals(0, fixture.counted.seatsTaken.get());
    }

    @Test
    void shouldDeliverTheEarlierOutputsOfAGameThatThrows()
    {
        fixture.input(GAME, ANN, 1, "e1");
        fixture.input(GAME, ANN, 2, "x");
        fixture.advance(100);
        assertPackets("1 output 1/2 e1");
        assertCommands("over 7 GAME_FAILED", "released 12 GAME_FAILED");

        fixture.offer(GAME, 13, 1, "cat");
        fixture.ack(GAME, ANN, 1);
        fixture.input(GAME, ANN, 3, "e3");
        fixture.work();
        assertCommands("declined 13 GAME_FAILED", "ended 7 GAME_FAILED");
        assertPackets("1 refused GAME_FAILED");
    }

    @Test
    void shouldReleaseASeatAfterItsOutputsAreAcknowledged()
    {
        fixture.input(GAME, ANN, 1, "e1");
        fixture.input(GAME, ANN, 2, "r");
        fixture.advance(100);
        fixture.input(GAME, ANN, 3, "e3");
        fixture.advance(100);
        assertPackets("1 output 1/2 e1");
        assertCommands();

        fixture.ack(GAME, ANN, 1);
        fixture.work();
        assertCommands("released 11 REMOVED_BY_GAME");
        assertCalls("input 0 e1", "input 0 r", "leave 0 RELEASED");
    }

    @Test
    void shouldTransferAPlayerThatIsAwayOnlyWhenItHasItsEvents()
    {
        fixture.input(GAME, BOB, 1, "e1");
        fixture.advance(100);
        fixture.handOver(GAME, BOB);
        fixture.advance(10_000);
        assertCommands();

        fixture.attach(2, GAME, BOB, 1, 0);
        fixture.ack(GAME, BOB, 1);
        fixture.work();

        assertPackets("2 attached 1 outputs 0 states 0", "2 output 1/1 e1");
        assertEquals(1, fixture.commands().size());
        assertEquals(1, fixture.counted.seatsTaken.get());
    }

    @Test
    void shouldWaitThreeSecondsForAReleasedPlayerThatIsAway()
    {
        fixture.input(GAME, BOB, 1, "e1");
        fixture.input(GAME, BOB, 2, "r");
        fixture.advance(2_900);
        assertCommands();

        fixture.advance(400);
        assertCommands("released 12 REMOVED_BY_GAME");
    }

    @Test
    void shouldNotPassQueuedInputsOfAReleasedPlayerAsThoseOfTheNext()
    {
        fixture.start(8, "parrot", 4);
        fixture.offer(8, 13, 3, "cat");
        fixture.input(8, 13, 1, "e-cat");
        fixture.work();
        fixture.draining(true);
        fixture.ack(8, 13, 0);
        fixture.work();
        fixture.vacate(8, 13);
        fixture.offer(8, 14, 3, "dan");
        fixture.advance(200);

        assertEquals(List.of("join 3 cat", "node stopping", "leave 3 RELEASED", "join 3 dan"),
            fixture.scriptedGames.created.get(1).received);
    }

    private void assertCommands(final String... expected)
    {
        assertEquals(List.of(expected), fixture.commands());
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
