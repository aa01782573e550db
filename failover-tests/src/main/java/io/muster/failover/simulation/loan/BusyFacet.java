package io.muster.failover.simulation.loan;

import io.muster.failover.simulation.game.GameAction;
import io.muster.failover.simulation.node.SimulatedGames;
import io.muster.failover.simulation.player.PlayerFacet;
import io.muster.failover.simulation.player.SimulatedPlayer;
import io.muster.failover.simulation.runtime.SeededRandom;
import org.agrona.DirectBuffer;

import java.util.List;

/** A player that takes a seat, and then plays and repeats its inputs. The game node replies to that with Attached. */
record BusyFacet(SimulatedPlayer player, List<SimulatedPlayer> players) implements PlayerFacet
{
    @Override
    public void act(final SeededRandom random)
    {
        final long otherInstanceId = players.get(random.below(players.size())).instanceId();
        if (!player.isFree())
        {
            player.play(GameAction.NOTHING);
            player.repeatInputs();
        }
        else if (otherInstanceId != 0)
        {
            player.join(otherInstanceId);
        }
        else
        {
            player.create(SimulatedGames.typeOf(random.below(SimulatedGames.count() - 1)));
        }
    }

    @Override
    public void onFrame(final int templateId, final DirectBuffer frame)
    {
        // The player itself handles all frames of play.
    }
}
