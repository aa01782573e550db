package io.muster.failover.fault.store;

import io.muster.bots.PlayerSimulationSettings;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.operations.local.ClusterPlan;

/** Kills a world node while players chat in guilds and parties. Each reader must get each message once and in order. */
public final class KillWorldNodeWhileChatting implements StoreFault
{
    private final KillWorldNode kill = new KillWorldNode();

    @Override
    public String name()
    {
        return "world-kill-while-chatting";
    }

    @Override
    public String description()
    {
        return "SIGKILL of a world node while players chat in guilds, parties and a common channel";
    }

    @Override
    public boolean takesDatabaseAway()
    {
        return false;
    }

    @Override
    public void prepare(final ClusterPlan plan)
    {
        plan.withAllKinds();
    }

    @Override
    public void preparePlayers(final PlayerSimulationSettings players)
    {
        kill.preparePlayers(players);
        players.isSocial = true;
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        return kill.inject(cluster);
    }
}
