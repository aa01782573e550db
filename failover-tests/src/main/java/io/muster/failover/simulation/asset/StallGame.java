package io.muster.failover.simulation.asset;

import io.muster.failover.simulation.model.MasterModel;
import io.muster.failover.simulation.model.ModelInstance;
import io.muster.failover.simulation.model.ModelUser;
import io.muster.failover.simulation.node.SimulatedGameNode;
import io.muster.failover.simulation.runtime.InvariantViolation;
import io.muster.game.Player;

/** A game that trusts the balances of the join. So no sword may leave the account of a player that sits here. */
final class StallGame extends TradingGame
{
    static final String NAME = "stall";

    private final int nodeId;

    StallGame(final AssetFeature feature, final int nodeIndex)
    {
        super(feature);
        nodeId = feature.world.nodes().stream().filter(SimulatedGameNode.class::isInstance).toList().get(nodeIndex)
            .nodeId();
    }

    @Override
    void trade(final int seat, final Player player)
    {
        final long loaded = player.account().balance(AssetFeature.SWORD);
        final long stored = feature.amountOf(player.accountId(), AssetFeature.SWORD);
        if (stored < loaded && isSeatedHere(player))
        {
            throw new InvariantViolation(AssetFeature.INVARIANT, "a game that is told nothing counts " + loaded +
                " swords of the account " + player.accountId() + ", which has " + stored);
        }
    }

    /** A node that is cut off still has players whose seats the master has ended. */
    private boolean isSeatedHere(final Player player)
    {
        final MasterModel model = feature.world.checker().model();
        final ModelUser user = model.user(player.userId());
        final ModelInstance instance = user == null ? null : model.instance(user.instanceId());
        return instance != null && instance.nodeId() == nodeId;
    }
}
