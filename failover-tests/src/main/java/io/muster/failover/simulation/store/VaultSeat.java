package io.muster.failover.simulation.store;

import io.muster.failover.simulation.node.SimulatedGameNode;
import io.muster.game.Player;

/** A seat in a {@link VaultGame}, through which a script writes. The player has the account as it was loaded. */
record VaultSeat(VaultGame game, SimulatedGameNode node, Player player)
{
    Effect grant(final long coins)
    {
        return game.write(player, coins, false, true);
    }

    Effect save()
    {
        return game.write(player, 0, true, true);
    }
}
