package io.muster.failover.node;

import io.muster.client.Client;
import io.muster.client.ClientSettings;
import io.muster.client.Player;
import io.muster.client.PlayerState;
import io.muster.client.SessionNode;
import io.muster.client.account.Credential;
import io.muster.client.state.Identity;
import io.muster.node.Await;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** A cluster of real processes, and a client that is polled while a test waits. */
public final class TestCluster implements AutoCloseable
{
    public final LocalCluster processes;

    private final List<TestPlayer> players = new ArrayList<>();
    private final Client client;

    /** @param processes a running cluster, which the caller stops. */
    public TestCluster(final LocalCluster processes)
    {
        this.processes = processes;
        client = newClient();
    }

    /** Returns a client that the test must poll itself. */
    Client newClient()
    {
        final ClientSettings settings = new ClientSettings();
        settings.connectTimeoutNs = TimeUnit.MINUTES.toNanos(1);
        settings.sessionNodes = processes.playerEndpoints().stream().map(SessionNode::of).toList();
        return new Client(settings);
    }

    /** Returns a player that is logged in. */
    public TestPlayer login(final String name)
    {
        final TestPlayer player = login(client, name);
        players.add(player);
        return player;
    }

    /** Returns a player that is logged in to an account, or has been refused. */
    public TestPlayer login(final String name, final Credential credential)
    {
        return attempt(name, (player) -> player.account().loginOrCreate(credential, name));
    }

    /** Returns a player whose login has ended, with a Welcome or with a refusal. */
    public TestPlayer attempt(final String label, final Consumer<Player> login)
    {
        final TestPlayer player = new TestPlayer(client, label, login);
        players.add(player);
        await(() -> player.isWelcome() || isClosed(player), player);
        return player;
    }

    /** Returns a player that has received nothing yet. The next wait logs the player in to its account. */
    public TestPlayer beginLogin(final String label, final Credential credential)
    {
        final TestPlayer player = new TestPlayer(client, label, (it) -> it.account().login(credential));
        players.add(player);
        return player;
    }

    /** Returns the identity of a player, as an application would store it. */
    public Identity identity(final TestPlayer player)
    {
        return client.identity(player.player());
    }

    /** Returns a player that has only a stored identity, as after a restart. The next wait logs the player in. */
    public TestPlayer restart(final Identity identity)
    {
        final TestPlayer player = new TestPlayer(client, identity);
        players.add(player);
        return player;
    }

    /** Returns a player of another client that is logged in. */
    TestPlayer login(final Client owner, final String name)
    {
        final TestPlayer player = new TestPlayer(owner, name);
        await(() ->
        {
            owner.poll(System.nanoTime());
            return player.isWelcome();
        }, player);
        return player;
    }

    /** True if the last list of session nodes has named a node. An address from the settings has no id. */
    public boolean isListed(final LocalNode node)
    {
        return client.sessionNodes().stream().anyMatch((known) -> known.nodeId() == node.spec().nodeId());
    }

    /** Returns the session node that a player is connected to. */
    public LocalNode sessionNodeOf(final TestPlayer player)
    {
        return processes.nodes(ProcessKind.SESSION).stream()
            .filter((node) -> node.spec().tcpPort() == player.player().sessionNode().tcpPort())
            .findFirst().orElseThrow();
    }

    public void await(final BooleanSupplier condition, final TestPlayer... waiting)
    {
        Await.until(60, () -> Arrays.toString(waiting), () ->
        {
            client.poll(System.nanoTime());
            return condition.getAsBoolean();
        });
    }

    /** Logs the players of a test out, which ends their instances. */
    public void logOut()
    {
        for (final TestPlayer player : players)
        {
            await(() -> player.player().state() == PlayerState.ATTACHED || isClosed(player), player);
            if (!isClosed(player))
            {
                player.player().logout();
            }
        }
        players.forEach((player) -> await(() -> isClosed(player), player));
        players.clear();
    }

    private static boolean isClosed(final TestPlayer player)
    {
        return player.player().state() == PlayerState.CLOSED;
    }

    @Override
    public void close()
    {
        client.close();
    }
}
