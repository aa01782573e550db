package io.muster.game.typed;

import io.muster.game.GameRandom;
import io.muster.game.LeaveReason;
import io.muster.game.Player;

import java.util.ArrayList;
import java.util.List;

import static io.muster.game.typed.SeenBy.Audience.NOBODY;
import static io.muster.game.typed.SeenBy.Audience.OWNER;
import static io.muster.game.typed.SeenBy.Audience.TEAM;

/** A game with every type and every view, whose state changes at random. */
@Rules(name = "bazaar", seatsMax = 4, spectatorsMax = 1, rewindTicks = 5,
    spectatorsSee = Rules.Spectators.ALL)
final class Bazaar extends TypedGame<Bazaar.World>
{
    static final int CELL = 10;

    enum Suit
    {
        CUPS, SWORDS, COINS
    }

    record Card(Suit suit, byte rank)
    {
    }

    record Echo(String text, float ratio, long big, double exact, boolean flag, @Max(3) List<Card> cards)
        implements TypedEvent
    {
    }

    record Hit(int targetX) implements TypedEvent
    {
    }

    static final class Trader
    {
        @Owner
        int seat;
        String name = "";
        @SeenBy(OWNER)
        @Max(5)
        final List<Card> hand = new ArrayList<>();
        @SeenBy(TEAM)
        long gold;
    }

    static final class Stall
    {
        short x;
        float y;
    }

    static final class World
    {
        int clock;
        boolean isBusy = true;
        double price;
        @SeenBy(NOBODY)
        int secret;
        @Max(3_000)
        int[] tiles = new int[3_000];
        @Max(4)
        final Entities<Trader> traders = new Entities<>();
        @Near(CELL)
        @Max(20)
        final Entities<Stall> stalls = new Entities<>();
    }

    @Override
    public void join(final int seat, final Player player)
    {
        state.traders.put(seat, new Trader()).seat = seat;
        state.traders.get(seat).name = player.name();
        lookAt(seat, seat * 2 * CELL, 0);
    }

    @Override
    public void leave(final int seat, final Player player, final LeaveReason reason)
    {
        state.traders.remove(seat);
    }

    @Input
    void echo(
        final int seat,
        @Max(12) final String text,
        @Range(min = -1, max = 1) final float ratio,
        final long big,
        final double exact,
        final boolean flag,
        @Max(3) final List<Card> cards)
    {
        send(seat, new Echo(text, ratio, big, exact, flag, cards));
    }

    @Input
    void shoot(final int seat, @Range(min = 1, max = 9) final int power)
    {
        broadcast(new Hit(seenBy(seat).clock));
    }

    @Override
    protected void update(final long tick)
    {
        final GameRandom random = stage.random();
        state.clock = (int)tick;
        state.secret = random.nextInt(1_000) + 1;
        state.price = random.nextInt(3) / 7.0;
        for (int left = random.nextInt(20) == 0 ? state.tiles.length : 2; left > 0; left--)
        {
            state.tiles[random.nextInt(state.tiles.length)] = (int)random.nextLong();
        }

        for (final Trader trader : state.traders)
        {
            trader.gold -= random.nextInt(2) * 3_000_000_000L;
            trader.hand.add(new Card(Suit.values()[random.nextInt(3)], (byte)random.nextInt(14)));
            trader.hand.subList(0, trader.hand.size() > 4 ? 1 + random.nextInt(5) : 0).clear();
        }

        state.stalls.remove(random.nextInt(20));
        final Stall stall = state.stalls.put(random.nextInt(20), new Stall());
        stall.x = (short)(random.nextInt(9 * CELL) - CELL);
        stall.y = random.nextInt(5 * CELL) / 2f;
    }
}
