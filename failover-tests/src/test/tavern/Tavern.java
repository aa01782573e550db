package games.tavern;

import io.muster.game.BalanceChange;
import io.muster.game.Config;
import io.muster.game.Destination;
import io.muster.game.Leaderboard;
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
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.List;

/** The game of the scenarios of the SDKs. It has every type, a hidden hand, and a state larger than one frame. */
@Rules(name = "tavern", seatsMax = 4, spectatorsMax = 1, usesStore = true)
public final class Tavern extends TypedGame<Tavern.Hall>
{
    enum Suit
    {
        CUPS, SWORDS
    }

    record Card(Suit suit, byte rank)
    {
    }

    record Echo(String text, float ratio, long big, double exact, boolean flag, @Max(3) List<Card> cards)
        implements TypedEvent
    {
    }

    @Config
    record Menu(@Config.Public String dish, int cost)
    {
    }

    static final class Guest
    {
        @Owner
        int seat;
        String name = "";
        int x;
        @SeenBy(SeenBy.Audience.OWNER)
        @Max(3)
        final List<Card> hand = new ArrayList<>();
    }

    static final class Hall
    {
        @Max(4)
        final Entities<Guest> guests = new Entities<>();
        @Max(2_000)
        int[] tiles = new int[2_000];
    }

    static List<Leaderboard> leaderboards()
    {
        return List.of(Leaderboard.sum("tavern"));
    }

    static List<String> tradableAssets()
    {
        return List.of("boots", "coins");
    }

    @Override
    public void balanceChanged(final int seat, final BalanceChange change)
    {
        state.guests.get(seat).x += change.asset().equals("boots") ? (int)change.delta() : 0;
    }

    /** Declines a drunk player, which shows whose data the game has got. */
    @Override
    public boolean joinAttempt(final int seat, final Player player)
    {
        return !player.joinData().getStringWithoutLengthUtf8(0, player.joinData().capacity()).equals("drunk");
    }

    /** The scenarios reach a room by its code, its id and the list. */
    @Override
    protected void start()
    {
        if (!stage.room().code().isEmpty())
        {
            stage.room().unlist(false);
        }
    }

    @Override
    public void join(final int seat, final Player player)
    {
        final Guest guest = state.guests.put(seat, new Guest());
        guest.seat = seat;
        guest.name = player.name();
        guest.hand.add(new Card(Suit.SWORDS, (byte)(seat + 1)));
    }

    @Override
    public void leave(final int seat, final Player player, final LeaveReason reason)
    {
        state.guests.remove(seat);
    }

    @Override
    public DirectBuffer handOver(final int seat, final Destination destination)
    {
        return new UnsafeBuffer(new byte[0]);
    }

    @Input
    void walk(final int seat, @Range(min = -1, max = 1) final int dx)
    {
        state.guests.get(seat).x += dx;
    }

    @Input
    void draw(final int seat)
    {
        final List<Card> hand = state.guests.get(seat).hand;
        hand.subList(0, hand.size() == 3 ? 2 : 0).clear();
        hand.add(new Card(Suit.values()[stage.random().nextInt(2)], (byte)stage.random().nextInt(14)));
    }

    @Input
    void pave(final int seat, final int factor)
    {
        for (int i = 0; i < state.tiles.length; i++)
        {
            state.tiles[i] = i * factor;
        }
    }

    @Input
    void work(final int seat)
    {
        stage.grant(stage.player(seat), "coins", 5, "work");
        stage.score(stage.player(seat), "tavern", 5);
    }

    @Input
    void echo(
        final int seat,
        @Max(12) final String text,
        final float ratio,
        final long big,
        final double exact,
        final boolean flag,
        @Max(3) final List<Card> cards)
    {
        send(seat, new Echo(text, ratio, big, exact, flag, cards));
    }

    /** Ends a match of two players. */
    @Input
    void win(final int seat)
    {
        stage.result(1 + seat, 2 - seat);
        stage.end();
    }
}
