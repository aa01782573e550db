package io.muster.failover.node;

import io.muster.client.Client;
import io.muster.client.request.InstanceOptions;
import io.muster.game.samples.Lobby;
import org.junit.jupiter.api.Test;

/** A session node is killed: games are notified that its players are disconnected, and that they have reconnected. */
abstract class SessionNodeLostTest
{
    private final TestCluster cluster;

    SessionNodeLostTest(final TestCluster cluster)
    {
        this.cluster = cluster;
    }

    @Test
    void shouldNotifyTheGameOfDisconnectsAndReconnects()
    {
        final TestPlayer bob = cluster.login("Bob");
        bob.player().create("lobby", InstanceOptions.DEFAULT.number("players", 3)); // It closes after a countdown.
        cluster.await(bob::isSeated, bob);
        try (Client dansClient = cluster.newClient())
        {
            final TestPlayer dan = cluster.login(dansClient, "Dan");
            dan.player().join(bob.player().instanceId());
            cluster.await(() ->
            {
                dansClient.poll(System.nanoTime());
                return present(bob).equals("Bob \nDan \n");
            }, dan, bob);

            cluster.processes.kill(cluster.sessionNodeOf(dan));
            cluster.await(() -> present(bob).equals("Bob \nDan  (away)\n"), dan, bob);

            cluster.await(() ->
            {
                dansClient.poll(System.nanoTime());
                return present(bob).equals("Bob \nDan \n");
            }, dan, bob);
        }
    }

    private static String present(final TestPlayer player)
    {
        return player.state(Lobby.PLAYERS_KEY);
    }
}
