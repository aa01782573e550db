package io.muster.failover.node;

import io.muster.client.Client;
import io.muster.client.request.InstanceOptions;
import io.muster.game.samples.Lobby;
import org.junit.jupiter.api.Test;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Games learn who their players are, and that they disconnect and reconnect when a session node is killed. */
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
        // It closes after a countdown.
        bob.player().rooms().create("lobby", InstanceOptions.DEFAULT.number("players", 3));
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

    /** The lobby sends its parameters to each player as a welcome message, and lists the join data as roles. */
    @Test
    void shouldPassParametersAndJoinDataToTheGame()
    {
        final TestPlayer eva = cluster.login("Eva");
        eva.player().rooms().create("lobby", InstanceOptions.DEFAULT.number("players", 3)
            .parameters("Grüß dich".getBytes(UTF_8)).joinData("healer".getBytes(UTF_8)));
        cluster.await(eva::isSeated, eva);
        final TestPlayer tom = cluster.login("Tom");
        tom.player().join(eva.player().instanceId(), "scout".getBytes(UTF_8));

        cluster.await(() -> present(tom).equals("Eva healer\nTom scout\n"), eva, tom);
        cluster.await(() -> eva.shown().equals("Grüß dich") && tom.shown().equals("Grüß dich"), eva, tom);
    }

    private static String present(final TestPlayer player)
    {
        return player.state(Lobby.PLAYERS_KEY);
    }
}
