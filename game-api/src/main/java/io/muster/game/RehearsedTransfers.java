package io.muster.game;

import io.muster.game.runner.GameRunner;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;

/** The transfers that a rehearsed game has asked for, and that its test has not answered yet. */
final class RehearsedTransfers
{
    /** By seat. The members of a group share one request. */
    private final Map<Integer, Request> open = new HashMap<>();
    /** By user id, the last departure of each player that has left in a group. */
    private final Map<Long, Departure> departures = new HashMap<>();

    private record Request(int[] seats, TransferTarget target, long tick)
    {
    }

    record Departure(int seat, Destination destination)
    {
    }

    /** A rehearsal has no master, so a party is the seats whose players have joined with its id. */
    void ask(final Stage stage, final int[] seats, final boolean isParty, final TransferTarget target)
    {
        final long partyId = isParty ? stage.player(seats[0]).partyId() : 0;
        final int[] members = partyId == 0 ? seats : IntStream.range(0, stage.seatsMax())
            .filter((seat) -> stage.player(seat) != null && stage.player(seat).partyId() == partyId).toArray();
        final Request request = new Request(members, target, stage.tick());
        Arrays.stream(members).forEach((seat) -> open.put(seat, request));
    }

    void ask(final GameRunner runner, final int seat, final Destination destination)
    {
        open.put(seat, new Request(new int[]{ seat }, destination, runner.stage().tick()));
    }

    /** Returns the target of the open request for a seat, or null. */
    TransferTarget targetOf(final int seat)
    {
        return open.containsKey(seat) ? open.get(seat).target : null;
    }

    int[] groupOf(final int seat)
    {
        return open.containsKey(seat) ?
            Arrays.stream(open.get(seat).seats).filter((it) -> open.get(it) == open.get(seat)).toArray() : new int[0];
    }

    void close(final int... seats)
    {
        Arrays.stream(seats).forEach(open::remove);
    }

    /** Older requests do not hold up the end of a game, since many tests never answer them. */
    boolean isAwaited(final GameRunner runner)
    {
        return open.values().stream().anyMatch((it) -> it.tick == runner.stage().tick());
    }

    void onDeparted(final Player player, final int seat, final Destination destination)
    {
        departures.put(player.userId(), new Departure(seat, destination));
    }

    /** Returns the last departure of a player in a group, or null. */
    Departure departureOf(final Player player)
    {
        return departures.get(player.userId());
    }
}
