package io.muster.replay.instance;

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

/** A typed game with a clock, a timer, a hidden field, an event, and inputs that are faults. */
@Rules(name = "duel", seatsMax = 4)
public final class Duel extends TypedGame<Duel.Ring>
{
    static final class Fighter
    {
        @Owner
        int seat;
        int hp = 10;
        @SeenBy(SeenBy.Audience.OWNER)
        long secret;
    }

    static final class Ring
    {
        int clock;
        boolean isOpen;
        int winner = -1;
        String said = "";
        @Max(4)
        final Entities<Fighter> fighters = new Entities<>();
    }

    record Hit(int seat, int hp) implements TypedEvent
    {
    }

    @Override
    public void join(final int seat, final Player player)
    {
        final Fighter fighter = state.fighters.put(seat, new Fighter());
        fighter.seat = seat;
        fighter.secret = Long.MAX_VALUE - seat;
        stage.setTimer(1, 2);
    }

    @Override
    public void leave(final int seat, final Player player, final LeaveReason reason)
    {
        state.fighters.remove(seat);
    }

    @Override
    public void timer(final int timer)
    {
        state.isOpen = true;
    }

    @Input
    void strike(final int seat, @Range(min = 0, max = 3) final int power)
    {
        final Fighter other = state.fighters.get(1 - seat);
        other.hp -= 6 / power;
        broadcast(new Hit(other.seat, other.hp));
    }

    @Input
    void say(final int seat, final String text)
    {
        state.said = text;
    }

    /** Halts only the child process of a replay, so that a test can record the input. */
    @Input
    void quit(final int seat)
    {
        if (System.getProperty("sun.java.command").contains("InstanceProcess"))
        {
            Runtime.getRuntime().halt(1);
        }
    }

    @Override
    protected void update(final long tick)
    {
        state.clock++;
        state.fighters.forEach((fighter) -> state.winner = fighter.hp <= 0 ? 1 - fighter.seat : state.winner);
        if (state.winner >= 0)
        {
            stage.end();
        }
    }
}
