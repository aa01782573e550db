package io.muster.failover;

import io.muster.bots.PlayerSimulationResult;
import io.muster.bots.PlayerSimulationSettings;
import io.muster.client.Client;
import io.muster.client.ClientSettings;
import io.muster.client.SessionNode;
import io.muster.console.load.PlayerSimulationThread;
import io.muster.failover.node.TestCluster;
import io.muster.failover.node.TestPlayer;
import io.muster.node.Await;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.NodeStatus;
import io.muster.operations.local.ProcessKind;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The effect of failures on players. */
public abstract class FailoverTest
{
    private static final int PLAYERS = 30;
    private static final int GAMES_BEFORE = 3;

    private final LocalCluster cluster;
    private PlayerSimulationThread players;

    protected FailoverTest(final LocalCluster cluster)
    {
        this.cluster = cluster;
    }

    @BeforeEach
    void play()
    {
        final PlayerSimulationSettings settings = new PlayerSimulationSettings();
        settings.sessionNodes = cluster.playerEndpoints().stream().map(SessionNode::of).toList();
        settings.players = PLAYERS;
        // The tests wait for finished games.
        settings.thinkMinNs = TimeUnit.MILLISECONDS.toNanos(20);
        settings.thinkMaxNs = TimeUnit.MILLISECONDS.toNanos(100);
        settings.finishMaxNs = TimeUnit.SECONDS.toNanos(30);
        players = new PlayerSimulationThread(settings);
        players.start();
        awaitMoreGames(GAMES_BEFORE);
    }

    @AfterEach
    void stopPlaying()
    {
        CloseHelper.close(players);
    }

    private void awaitMoreGames(final int games)
    {
        final long before = players.live().gamesFinished();
        Await.until(60, () -> games + " more games after " + before + ": " + players.live(),
            () -> players.isDone() || players.live().gamesFinished() >= before + games);
    }

    /** The players' verdict once they have finished their games. */
    private PlayerSimulationResult awaitVerdict()
    {
        players.stopPlaying();
        Await.until(90, () -> "the players' end: " + players.live(), players::isDone);
        return players.result();
    }

    private long position(final LocalNode master)
    {
        return cluster.status(master).map((status) -> status.number(NodeStatus.POSITION)).orElse(0L);
    }

    @Test
    void shouldNotDisturbPlayersWhenAFollowerIsKilledAndRestarted()
    {
        final LocalNode leader = cluster.awaitLeader();
        final LocalNode follower = cluster.nodes(ProcessKind.MASTER).stream()
            .filter((node) -> node != leader).findFirst().orElseThrow();

        cluster.kill(follower);
        awaitMoreGames(3);
        final long missed = position(leader);
        cluster.restart(follower);
        cluster.awaitHealthy(follower);

        Await.until(30, () -> follower + " at " + position(follower), () -> position(follower) >= missed);
        assertEquals(leader, cluster.awaitLeader());
        assertEquals(PlayerSimulationResult.OK, awaitVerdict().verdict());
    }

    @Test
    void shouldMovePlayersToTheOtherSessionNodeWhenOneIsKilled()
    {
        players.recordKill();
        cluster.kill(cluster.node(ProcessKind.SESSION, 1));

        Await.until(30, () -> "all are back: " + players.live(), () -> players.live().playersAttached() == PLAYERS);
        awaitMoreGames(3);
        assertEquals(PlayerSimulationResult.OK, awaitVerdict().verdict());
    }

    @Test
    void shouldLetPlayersStartNewGamesWhenTheirGameNodeIsKilled()
    {
        cluster.kill(cluster.node(ProcessKind.GAME, 1));

        awaitMoreGames(3);
        assertEquals(PLAYERS, players.live().playersAttached(), "the loss of a game node closes no connection");
        assertEquals(PlayerSimulationResult.OK, awaitVerdict().verdict());
    }

    /** A supervisor must not restart processes, and a load balancer must not remove them, for lack of a leader. */
    @Test
    void shouldStayLiveAndReadyWhileNoMasterLeads()
    {
        final LocalNode follower = cluster.nodes(ProcessKind.MASTER).stream()
            .filter((node) -> node != cluster.awaitLeader()).findFirst().orElseThrow();
        Await.until(30, () -> follower + " can stop safely", () -> cluster.probe(follower, "/stopsafe"));
        openALobby();

        players.recordKill();
        cluster.nodes(ProcessKind.MASTER).stream().filter((node) -> node != follower).forEach(cluster::kill);

        Await.until(30, () -> follower + " notices it", () -> !cluster.probe(follower, "/readyz"));
        assertFalse(cluster.probe(follower, "/stopsafe"));
        final List<LocalNode> others = cluster.nodes().stream()
            .filter((node) -> node.spec().kind() != ProcessKind.MASTER).toList();
        final long ticks = ticks();
        Await.until(30, () -> "games tick", () -> ticks() > ticks);
        others.forEach((node) -> assertTrue(cluster.probe(node, "/readyz"), node::name));
        cluster.nodes().stream().filter(LocalNode::isAlive).forEach((node) ->
            assertTrue(cluster.probe(node, "/livez") && cluster.probe(node, "/startedz"), node::name));

        final List<LocalNode> killed = cluster.nodes().stream().filter((node) -> !node.isAlive()).toList();
        killed.forEach(cluster::restart);
        killed.forEach(cluster::awaitHealthy);
        assertTrue(awaitVerdict().passed(), () -> players.result().verdict());
    }

    /** Without a quorum no election can end, so play that waited for a master would never get its output. */
    @Test
    void shouldCarryInputsAndOutputsWhileNoMasterLeads()
    {
        final List<LocalNode> killed = cluster.nodes(ProcessKind.MASTER).subList(0, 2);
        final LocalNode last = cluster.nodes(ProcessKind.MASTER).get(2);
        try (TestCluster client = new TestCluster(cluster))
        {
            final TestPlayer host = client.login("talker");
            host.player().rooms().create("lobby");
            client.await(host::isSeated, host);

            players.recordKill();
            killed.forEach(cluster::kill);
            client.await(() -> !cluster.probe(last, "/readyz"), host);
            host.player().input(new UnsafeBuffer(new byte[]{ 'h', 'i' }), 0, 2);

            client.await(() -> host.shown().equals("talker: hi"), host);
        }
        killed.forEach(cluster::restart);
        killed.forEach(cluster::awaitHealthy);
        assertTrue(awaitVerdict().passed(), () -> players.result().verdict());
    }

    /** The games of the simulated players may all end. A lobby continues while its player is away. */
    private void openALobby()
    {
        final ClientSettings settings = new ClientSettings();
        settings.sessionNodes = cluster.playerEndpoints().stream().map(SessionNode::of).toList();
        try (Client client = new Client(settings))
        {
            final TestPlayer host = new TestPlayer(client, "lobby-host");
            Await.until(20, host::toString, () -> client.poll(System.nanoTime()) >= 0 && host.isWelcome());
            host.player().rooms().create("lobby");
            Await.until(20, host::toString, () -> client.poll(System.nanoTime()) >= 0 && host.isSeated());
        }
    }

    private long ticks()
    {
        return cluster.nodes(ProcessKind.GAME).stream()
            .mapToLong((game) -> cluster.status(game).orElseThrow().number("ticks_total")).sum();
    }
}
