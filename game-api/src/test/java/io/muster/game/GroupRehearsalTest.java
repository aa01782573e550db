package io.muster.game;

import io.muster.game.typed.Range;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Both sides of the journey of a group, as an author tests them. */
class GroupRehearsalTest
{
    private static final NewInstance CAVE = Destination.create("cave", GameParameters.of(new Hero("boss", 9)));

    private final Place town = new Place();
    private final Place cave = new Place();
    private final Rehearsal source = new Rehearsal(new Type(town), 1);
    private final Rehearsal target = new Rehearsal(new Type(cave), 1, 4, CAVE.parameters(), source.store());

    record Hero(String name, @Range(min = 0, max = 99) int level)
    {
    }

    private record Type(Game newGame) implements GameType
    {
        @Override
        public String name()
        {
            return "place";
        }

        @Override
        public int seatsMax()
        {
            return 40;
        }

        @Override
        public int ticksPerSecond()
        {
            return 10;
        }
    }

    private static final class Place implements Game
    {
        final List<String> calls = new ArrayList<>();
        Stage stage;

        @Override
        public void init(final Stage newStage)
        {
            stage = newStage;
        }

        @Override
        public boolean joinAttempt(final int seat, final Player player)
        {
            return player.arrival() == Arrival.JOINED || !player.name().equals("unwanted") || stage.decline("Not you");
        }

        @Override
        public void join(final int seat, final Player player)
        {
            if (player.arrival() != Arrival.JOINED)
            {
                calls.add(player.arrival() + " " + seat + " " + player.joinData(Hero.class).name());
            }
        }

        @Override
        public DirectBuffer handOver(final int seat, final Destination destination)
        {
            final String name = stage.player(seat).name();
            return name.equals("kept") ? null : Player.joinDataOf(new Hero(name, 1));
        }

        @Override
        public void leave(final int seat, final Player player, final LeaveReason reason)
        {
            calls.add("leave " + seat);
        }

        @Override
        public void transferRefused(final int seat, final Destination destination, final String code)
        {
            calls.add(code + " " + seat);
        }
    }

    /** Seats a stranger, Ada and her friend, and lets the town send the party. */
    private int[] sendParty(final String friend)
    {
        source.join(0, "stranger");
        source.join(1, new Player(2, "ada", 7, 0, bytesOf("")));
        source.join(2, new Player(3, friend).withParty(7));
        town.stage.transferParty(1, CAVE);
        return source.groupOf(1);
    }

    @Test
    void shouldCarryAPartyWithItsParametersAndStates()
    {
        final int[] party = sendParty("bob");
        assertEquals(CAVE, source.targetOf(2));

        assertTrue(target.arrive(source.handOver(party, Destination.instance(2))));

        assertEquals(List.of("leave 1", "leave 2"), town.calls);
        assertEquals(List.of("TRANSFERRED 0 ada", "TRANSFERRED 1 bob"), cave.calls);
        assertEquals(new Hero("boss", 9), cave.stage.parameters().as(Hero.class));
    }

    @Test
    void shouldLetNobodyLeaveIfTheGameKeepsOne()
    {
        assertEquals(List.of(), source.handOver(sendParty("kept"), Destination.instance(2)));

        assertEquals(List.of("TRANSFER_DECLINED 1", "TRANSFER_DECLINED 2"), town.calls);
    }

    @Test
    void shouldReturnAllIfTheTargetDeclinesOne()
    {
        final List<Player> group = source.handOver(sendParty("unwanted"), Destination.instance(2));

        assertFalse(target.arrive(group));
        source.returnGroup(group, "SEAT_DECLINED");

        assertEquals(List.of(), cave.calls);
        assertEquals("Not you", target.declineText());
        assertEquals(List.of("RETURNED 1 ada", "SEAT_DECLINED 1", "RETURNED 2 unwanted", "SEAT_DECLINED 2"),
            town.calls.subList(2, town.calls.size()));
    }

    @Test
    void shouldRefuseTheWholeGroup()
    {
        sendParty("bob");

        source.refuseTransfer(2, "GAME_NODES_FULL");

        assertEquals(List.of("GAME_NODES_FULL 1", "GAME_NODES_FULL 2"), town.calls);
        assertNull(source.targetOf(1));
    }

    @Test
    void shouldKeepThePlayersOfAMatchUntilItsResult()
    {
        final Place arena = new Place();
        final Rehearsal match = new Rehearsal(
            new Type(arena), 1, 1, GameParameters.NONE, source.store(), Origin.match(7, "duel"));
        match.join(0, "ada");

        arena.stage.transfer(0, Destination.area("town"));
        match.tick();
        assertNull(match.transferOf(0));

        arena.stage.transfer(new int[]{ 0 }, Destination.area("town"));
        match.tick();
        assertNull(match.targetOf(0));

        arena.stage.result(1);
        arena.stage.transfer(new int[]{ 0 }, Destination.area("town"));
        match.tick();

        assertEquals(Destination.area("town"), match.targetOf(0));
        assertEquals(List.of("INSTANCE_MATCHED 0", "INSTANCE_MATCHED 0"), arena.calls);
    }

    @Test
    void shouldLeaveOutFreeSeatsAndLimitTheOthers()
    {
        IntStream.rangeClosed(0, Stage.GROUP_SEATS_MAX).forEach((seat) -> source.join(seat, "player" + seat));

        town.stage.transfer(new int[]{ 39, 1, 0, 1 }, CAVE);

        assertArrayEquals(new int[]{ 1, 0 }, source.groupOf(0));
        assertThrows(IllegalArgumentException.class, () -> town.stage.transfer(IntStream.range(0, 40).toArray(), CAVE));
        assertThrows(IllegalArgumentException.class, () -> town.stage.transfer(new int[]{ 40 }, CAVE));
    }

    @Test
    void shouldEndAfterASingleTransfer()
    {
        source.join(0, "ada");
        town.stage.transfer(0, Destination.area("town"));
        town.stage.end();
        source.disconnect(0);
        assertFalse(source.isOver());

        assertEquals("ada", source.handOver(0, Destination.area("town")).name());
        assertTrue(source.isOver());
    }

    @Test
    void shouldEndAfterTheHandOverOrAtTheNextTick()
    {
        for (final Rehearsal rehearsal : List.of(source, target))
        {
            rehearsal.join(0, "ada");
            ((Place)rehearsal.game()).stage.transfer(new int[]{ 0 }, Destination.area("town"));
            ((Place)rehearsal.game()).stage.end();
            rehearsal.disconnect(0);
            assertFalse(rehearsal.isOver());
        }

        assertEquals("ada", source.handOver(0, Destination.area("town")).joinData(Hero.class).name());
        target.tick();

        assertTrue(source.isOver() && target.isOver());
    }

    @ParameterizedTest
    @ValueSource(strings = { "", "null", "[1]", "{", "\u0001\u00ff", "{\"level\":\"x\"}", "{\"level\":100}" })
    void shouldReadOtherJoinDataAsNull(final String data)
    {
        assertNull(new Player(1, "ada", 0, 0, bytesOf(data)).joinData(Hero.class));
    }

    @Test
    void shouldReadTheRecordOfAnotherVersion()
    {
        assertEquals(new Hero("ada", 0),
            new Player(1, "ada", 0, 0, bytesOf("{\"name\":\"ada\",\"hat\":1}")).joinData(Hero.class));
    }

    private static DirectBuffer bytesOf(final String text)
    {
        return new UnsafeBuffer(text.getBytes(StandardCharsets.UTF_8));
    }
}
