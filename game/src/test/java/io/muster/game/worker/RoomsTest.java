package io.muster.game.worker;

import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.TicketAttributesEncoder;
import io.muster.codecs.ValueKind;
import io.muster.codecs.seat.RoomLimits;
import io.muster.game.Origin;
import io.muster.game.Stage;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Tests what the master and a game tell each other about a room. */
class RoomsTest
{
    private static final int GAME = 7;
    private static final int ANN = 11;
    private static final int BOB = 12;
    private static final int CAT = 13;

    private final RoomGame game = new RoomGame();
    private final WorkerFixture fixture = new WorkerFixture(WorkerFixture.LIMITS, game);

    @BeforeEach
    void seatAPlayer()
    {
        fixture.summary = MessageSummary::inDetail;
        fixture.messages.origin = new Origin(42, "duel", "k7m2pq", true, "");
        fixture.start(GAME, "room", 2);
        fixture.offer(GAME, ANN, 0, "ann");
        fixture.work();
        assertCommands("started 7", "described 7 unlisted spectators 2", "accepted 11");
    }

    @Test
    void shouldGiveTheGameItsMatchAndItsPlayersTheCode()
    {
        fixture.attach(1, GAME, ANN, 1, 0);
        fixture.work();

        assertEquals(List.of(42L, "duel", "k7m2pq"),
            List.of(game.stage.matchId(), game.stage.queue(), game.stage.room().code()));
        assertPackets("1 attached 0 outputs 0 states 0 code k7m2pq");
    }

    @Test
    void shouldGiveTheGameTheTicketOfAPlayer()
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[128]);
        final TicketAttributesEncoder ticket =
            new TicketAttributesEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder());
        final TicketAttributesEncoder.AttributesEncoder role = ticket.attributesCount(1).next().kind(ValueKind.STRING);
        role.valuesCount(1).next().number(0).text("healer");
        role.name("role");
        fixture.messages.ticket = Arrays.copyOf(buffer.byteArray(), ticket.putJoinData(buffer, 0, 0).limit());
        fixture.offer(GAME, BOB, 1, "bob");
        fixture.work();

        assertEquals("healer", game.players.get(1).ticket().string("role", ""));
    }

    @Test
    void shouldSendLockAndListingAtOnceAndALabelOnceASecond()
    {
        act((stage) -> stage.room().label("one"));
        act((stage) -> stage.room().label("two"));
        assertCommands("described 7 unlisted spectators 2 one");

        act((stage) -> stage.room().lock(true));
        act((stage) -> stage.room().unlist(false));
        fixture.advance(2_000);
        assertCommands("described 7 locked unlisted spectators 2 two", "described 7 locked spectators 2 two");
    }

    @Test
    void shouldDeclinePlayersButNotSpectatorsWhileLocked()
    {
        act((stage) -> stage.room().lock(true));
        fixture.commands();
        fixture.offer(GAME, BOB, 1, "bob");
        fixture.offer(GAME, CAT, RoomLimits.SPECTATOR_SEAT, "cat");
        fixture.work();

        assertCommands("declined 12 INSTANCE_LOCKED", "accepted 13");
    }

    @Test
    void shouldPassOnTheTextsOfTheGame()
    {
        fixture.offer(GAME, BOB, 1, "nobody");
        act((stage) -> stage.releaseSeat(0, "too slow"));

        assertCommands("declined 12 NONE members only", "released 11 REMOVED_BY_GAME too slow");
    }

    @Test
    void shouldReportAResultByPlayerBeforeTheEnd()
    {
        fixture.vacate(GAME, ANN);
        fixture.offer(GAME, BOB, 0, "bob");
        act((stage) ->
        {
            stage.result(Map.of(game.players.get(0), 2, game.players.get(1), 1));
            stage.end();
        });

        assertCommands("accepted 12", "result seats players 11=2 12=1", "ended 7 INSTANCE_ENDED");
    }

    @Test
    void shouldNameASeatThatWasReleasedJustBeforeTheResult()
    {
        act((stage) ->
        {
            stage.releaseSeat(0);
            stage.result(Map.of(game.players.get(0), 2));
        });

        assertCommands("result seats players 11=2 released 0", "released 11 REMOVED_BY_GAME");
    }

    private void act(final Consumer<Stage> action)
    {
        game.atNextTick(action);
        fixture.advance(100);
    }

    private void assertCommands(final String... expected)
    {
        assertEquals(List.of(expected), fixture.commands());
    }

    private void assertPackets(final String... expected)
    {
        assertEquals(List.of(expected), fixture.packets());
    }
}
