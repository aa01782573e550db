package games.market;

import io.muster.game.Leaderboard;
import io.muster.game.Player;
import io.muster.game.Saved;
import io.muster.game.typed.Entities;
import io.muster.game.typed.IdIn;
import io.muster.game.typed.Input;
import io.muster.game.typed.Max;
import io.muster.game.typed.MayBeNull;
import io.muster.game.typed.Owner;
import io.muster.game.typed.Rules;
import io.muster.game.typed.SeenBy;
import io.muster.game.typed.TypedEvent;
import io.muster.game.typed.TypedGame;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A game with the types of format 2, and a typed document. Only inputs and joins change its state. */
@Rules(name = "voyage", seatsMax = 4, spectatorsMax = 1, ticksPerSecond = 5, usesStore = true, format = 2)
public final class Voyage extends TypedGame<Voyage.Sea>
{
    enum Wind
    {
        NORTH, SOUTH
    }

    sealed interface Cargo permits Crate, Barrel
    {
    }

    record Crate(String label) implements Cargo
    {
    }

    record Barrel(double litres) implements Cargo
    {
    }

    record Landed(String port, long miles) implements TypedEvent
    {
    }

    @Saved
    record Logbook(int landings)
    {
    }

    static final class Ship
    {
        @Owner
        int seat;
        String captain = "";
        int landings;
        @SeenBy(SeenBy.Audience.OWNER)
        int luck;
        @Max(8)
        final List<Cargo> hold = new ArrayList<>();
    }

    static final class Sea
    {
        long miles;
        @Max(4)
        final Entities<Ship> ships = new Entities<>();
        @IdIn("ships")
        Ship flagship;
        @Max(8)
        final Map<String, Integer> visits = new LinkedHashMap<>();
        @Max(2)
        final Set<Wind> winds = new LinkedHashSet<>();
        Optional<String> port = Optional.empty();
        @MayBeNull
        Crate flotsam;
        @SeenBy(SeenBy.Audience.NOBODY)
        final Deque<String> route = new ArrayDeque<>();
    }

    static List<Leaderboard> leaderboards()
    {
        return List.of(Leaderboard.sum("harvests"));
    }

    static List<String> tradableAssets()
    {
        return List.of("corn");
    }

    @Override
    protected void start()
    {
        state.route.addAll(List.of("Aden", "Brest", "Cork", "Dover", "Emden"));
    }

    @Override
    public void join(final int seat, final Player player)
    {
        final Ship ship = state.ships.put(seat, new Ship());
        ship.seat = seat;
        ship.captain = player.name();
        ship.landings = player.account().load(Logbook.class).landings();
    }

    @Input
    void move(final int seat)
    {
        final Ship ship = state.ships.get(seat);
        final String port = state.route.remove();
        state.route.add(port);
        state.miles += stage.config(Tuning.class).step();
        state.flagship = ship;
        state.port = Optional.of(port);
        state.visits.merge(port, 1, Integer::sum);
        state.winds.add(Wind.values()[ship.landings % 2]);
        ship.luck = stage.random().nextInt(1_000_000);
        ship.hold.add(ship.landings % 2 == 0 ? new Crate(port) : new Barrel(0.5));
        stage.save(stage.player(seat), new Logbook(++ship.landings));
        broadcast(new Landed(port, state.miles));
    }
}
