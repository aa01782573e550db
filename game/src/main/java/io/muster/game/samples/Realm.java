package io.muster.game.samples;

import io.muster.game.Arrival;
import io.muster.game.Destination;
import io.muster.game.Document;
import io.muster.game.DocumentCollection;
import io.muster.game.LeaveReason;
import io.muster.game.Player;
import io.muster.game.typed.Entities;
import io.muster.game.typed.Input;
import io.muster.game.typed.Max;
import io.muster.game.typed.Owner;
import io.muster.game.typed.Range;
import io.muster.game.typed.Rules;
import io.muster.game.typed.SeenBy;
import io.muster.game.typed.TypedEvent;
import io.muster.game.typed.TypedGame;
import org.agrona.DirectBuffer;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A world of three areas in a ring: town, forest and cave. Each is a road with a gate at both ends, on which gems lie.
 * A player enters the town with the name of one of its heroes as join data. Each hero is a document with its bag.
 * <p>
 * A hero walks one cell in a tick. It picks up the gem at its feet, and drops its oldest one if the bag is full. The
 * cave declines a hero without gems, who then returns. A player may travel to the town by itself, but nowhere else.
 */
@Rules(name = "realm", seatsMax = 64, requiresAccount = true)
public final class Realm extends TypedGame<Realm.Road>
{
    /** The collection of heroes. */
    public static final String HEROES = "realm.heroes";

    private static final List<String> AREAS = List.of("town", "forest", "cave");
    private static final Pattern HERO_NAME = Pattern.compile("[A-Za-z]{1,16}");
    private static final int HEROES_MAX = 5;
    private static final int CELLS = 7;
    private static final int BAG_MAX = 4;
    private static final int GEM_TICKS = 10;

    static final class Walker
    {
        @Owner
        int seat;
        int cell = CELLS / 2;

        /** The serial numbers of gems, oldest first. */
        @SeenBy(SeenBy.Audience.OWNER)
        @Max(BAG_MAX)
        final List<Long> bag = new ArrayList<>();

        @SeenBy(SeenBy.Audience.NOBODY)
        long movedTick;
    }

    static final class Road
    {
        /** By cell, the serial number of a gem, or 0. */
        @Max(CELLS)
        long[] ground = new long[CELLS];

        @Max(64)
        final Entities<Walker> heroes = new Entities<>();
    }

    record Arrived(String area, @Max(BAG_MAX) List<Long> bag) implements TypedEvent
    {
    }

    /** The last state before a transfer may be skipped, but no event is. */
    record PickedUp(@Max(BAG_MAX) List<Long> bag) implements TypedEvent
    {
    }

    /** The gate has no room behind it. */
    record GateShut(String code) implements TypedEvent
    {
    }

    static List<DocumentCollection> collections()
    {
        return List.of(DocumentCollection.of(HEROES, 128));
    }

    @Override
    public boolean joinAttempt(final int seat, final Player player)
    {
        if (!AREAS.contains(stage.area()) || player.arrival() == Arrival.JOINED && !stage.area().equals("town"))
        {
            return stage.decline("Enter the area town");
        }

        if (!HERO_NAME.matcher(heroOf(player)).matches() || player.account().document(HEROES, heroOf(player)) == null &&
            player.account().documents(HEROES).size() >= HEROES_MAX)
        {
            return stage.decline("Name one of your five heroes, in up to 16 letters");
        }

        return !stage.area().equals("cave") || !bagOf(player).isEmpty() ||
            stage.decline("The cave is dark; bring a gem");
    }

    @Override
    public void join(final int seat, final Player player)
    {
        final Walker hero = state.heroes.put(seat, new Walker());
        hero.seat = seat;
        hero.bag.addAll(bagOf(player));
        send(seat, new Arrived(stage.area(), hero.bag));
    }

    @Override
    public void leave(final int seat, final Player player, final LeaveReason reason)
    {
        state.heroes.remove(seat);
    }

    @Input
    void walk(final int seat, @Range(min = -1, max = 1) final int step)
    {
        final Walker hero = state.heroes.get(seat);
        if (step == 0 || hero.cell + step < 0 || hero.cell + step >= CELLS || hero.movedTick == stage.tick())
        {
            return;
        }

        hero.movedTick = stage.tick();
        hero.cell += step;
        if (!areaBehindGate(seat).isEmpty())
        {
            stage.transfer(seat, Destination.area(areaBehindGate(seat)));
        }
        else if (state.ground[hero.cell] != 0)
        {
            pickUp(hero, stage.player(seat));
        }
    }

    /** The write is stored before another layer loads the hero, so the bag need not be handed over. */
    private void pickUp(final Walker hero, final Player player)
    {
        hero.bag.add(state.ground[hero.cell]);
        state.ground[hero.cell] = hero.bag.size() > BAG_MAX ? hero.bag.remove(0) : 0;
        stage.store(player, HEROES, heroOf(player),
            hero.bag.stream().map(String::valueOf).collect(Collectors.joining(" ")));
        send(hero.seat, new PickedUp(hero.bag));
    }

    @Override
    public DirectBuffer handOver(final int seat, final Destination destination)
    {
        final String area = destination.area();
        return area.equals("town") || !area.isEmpty() && area.equals(areaBehindGate(seat)) ?
            stage.player(seat).joinData() : null;
    }

    @Override
    public void transferRefused(final int seat, final Destination destination, final String code)
    {
        send(seat, new GateShut(code));
    }

    @Override
    protected void update(final long tick)
    {
        final int cell = tick % GEM_TICKS == 0 ? 1 + stage.random().nextInt(CELLS - 2) : 0;
        if (cell != 0 && state.ground[cell] == 0)
        {
            state.ground[cell] = stage.random().nextLong() >>> 1 | 1;
        }
    }

    /** Returns an empty text unless the hero stands in a gate. */
    private String areaBehindGate(final int seat)
    {
        final int cell = state.heroes.get(seat).cell;
        final int step = cell == 0 ? -1 : cell == CELLS - 1 ? 1 : 0;
        return step == 0 ? "" : AREAS.get(Math.floorMod(AREAS.indexOf(stage.area()) + step, AREAS.size()));
    }

    private static List<Long> bagOf(final Player player)
    {
        final Document hero = player.account().document(HEROES, heroOf(player));
        return hero == null ? List.of() : Stream.of(hero.text().split(" ")).map(Long::valueOf).toList();
    }

    private static String heroOf(final Player player)
    {
        return player.joinData().getStringWithoutLengthAscii(0, player.joinData().capacity());
    }
}
