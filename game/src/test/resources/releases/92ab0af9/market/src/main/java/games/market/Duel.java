package games.market;

import io.muster.game.LeaveReason;
import io.muster.game.Player;
import io.muster.game.Saved;
import io.muster.game.typed.Entities;
import io.muster.game.typed.Input;
import io.muster.game.typed.Max;
import io.muster.game.typed.Owner;
import io.muster.game.typed.Range;
import io.muster.game.typed.Rules;
import io.muster.game.typed.SeenBy;
import io.muster.game.typed.TypedGame;

/** A durable game that removes a player, and throws when Rex joins. It has format 1 without the edition. */
@Rules(name = "duel", seatsMax = 4, ticksPerSecond = 5, usesStore = true, durable = true)
public final class Duel extends TypedGame<Duel.Ring>
{
    @Saved
    record Tab(@Range(min = 0, max = 1) int drinks)
    {
    }

    static final class Fighter
    {
        @Owner
        int seat;
        String name = "";
        @SeenBy(SeenBy.Audience.OWNER)
        int card;
    }

    static final class Ring
    {
        @Max(4)
        final Entities<Fighter> fighters = new Entities<>();
        int moves;
        int leaves;
        int seated;
        int dice;
        boolean hasTab;
    }

    @Override
    public void join(final int seat, final Player player)
    {
        final Fighter fighter = state.fighters.put(seat, new Fighter());
        fighter.seat = seat;
        fighter.name = player.name();
        fighter.card = 1 + stage.random().nextInt(52);
        if (player.name().equals("Rex"))
        {
            stage.grant(player, "bones", 1, "duel");
            throw new IllegalStateException("no dogs");
        }
    }

    @Override
    public void leave(final int seat, final Player player, final LeaveReason reason)
    {
        state.leaves++;
        state.fighters.remove(seat);
    }

    @Input
    void openTab(final int seat)
    {
        state.hasTab = true;
    }

    @Input
    void move(final int seat)
    {
        state.moves++;
        state.dice = stage.random().nextInt(1_000_000);
        count();
        stage.grant(stage.player(seat), "coins", 1, "duel");
        if (state.hasTab)
        {
            stage.save(stage.player(seat), new Tab(state.moves));
        }
    }

    @Input
    void expel(final int seat)
    {
        final Player loser = stage.player(1);
        stage.releaseSeat(1, "You have lost");
        stage.grant(loser, "plasters", 1, "duel");
        count();
    }

    private void count()
    {
        state.seated = 0;
        for (int i = 0; i < stage.seatsMax(); i++)
        {
            state.seated += stage.player(i) == null ? 0 : 1;
        }
    }
}
