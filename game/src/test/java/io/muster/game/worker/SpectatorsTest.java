package io.muster.game.worker;

import io.muster.codecs.SeatReason;
import io.muster.codecs.seat.RoomLimits;
import io.muster.game.Stage;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Tests users that watch an instance without a seat. */
class SpectatorsTest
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
        fixture.start(GAME, "room", 2);
        fixture.offer(GAME, ANN, 0, "ann");
        fixture.work();
        assertCommands("started 7", "described 7 spectators 2", "accepted 11");
    }

    @Test
    void shouldLimitSpectatorsAndReuseTheirPlaces()
    {
        watch(BOB, "bob");
        watch(BOB, "bob");
        watch(CAT, "cat");
        watch(14, "dan");
        fixture.vacate(GAME, BOB);
        watch(14, "dan");

        assertCommands("accepted 12", "accepted 12", "accepted 13", "declined 14 SPECTATORS_FULL", "accepted 14");
        assertEquals(
            List.of("spectator 0 bob", "spectator 1 cat", "spectator 0 left", "spectator 0 dan"), game.received);
        assertEquals(List.of(1L, 2L), List.of(fixture.counted.seatsTaken.get(), fixture.counted.spectators.get()));
    }

    @Test
    void shouldSendBroadcastsAndEarlierBroadcastStatesButNothingThatIsForAPlayer()
    {
        act((stage) ->
        {
            stage.broadcast(text("old"), 0, 3);
            stage.broadcastState(1, text("map"), 0, 3);
            stage.sendState(0, 2, text("ace"), 0, 3);
        });
        watch(BOB, "bob");
        act((stage) ->
        {
            stage.broadcast(text("all"), 0, 3);
            stage.send(0, text("ann"), 0, 3);
            stage.sendToSpectator(0, text("bob"), 0, 3);
            stage.sendToSpectator(1, text("nil"), 0, 3);
        });

        assertPackets(
            "1 attached 0 outputs 0 states 0", "1 state 1/0 key 1 map", "1 output 1/0 all", "1 output 2/0 bob");
    }

    @Test
    void shouldRefuseInputsAndLetASpectatorLeaveAtOnce()
    {
        watch(BOB, "bob");
        fixture.input(GAME, BOB, 1, "a");
        fixture.flush(GAME, BOB, 1, SeatReason.LEFT);
        fixture.work();

        assertPackets("1 attached 0 outputs 0 states 0", "1 refused SPECTATING", "1 flushed");
        assertEquals(List.of("spectator 0 bob", "spectator 0 left"), game.received);
    }

    @Test
    void shouldReleaseASpectatorAndEndTheOthersWithTheInstance()
    {
        watch(BOB, "bob");
        watch(CAT, "cat");
        fixture.commands();
        act((stage) -> stage.releaseSpectator(1, "private"));
        fixture.vacate(GAME, ANN);
        fixture.end(GAME, SeatReason.ABANDONED, "");
        fixture.work();

        assertCommands("released 13 REMOVED_BY_GAME private", "ended 7 ABANDONED");
        assertEquals(0, fixture.counted.spectators.get());
    }

    private void watch(final long userId, final String name)
    {
        fixture.offer(GAME, userId, RoomLimits.SPECTATOR_SEAT, name);
        fixture.attach(1, GAME, userId, 1, 0);
        fixture.work();
    }

    private static DirectBuffer text(final String text)
    {
        return new UnsafeBuffer(text.getBytes(StandardCharsets.US_ASCII));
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
