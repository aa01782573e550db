package io.muster.failover.operate;

import io.muster.client.account.Credential;
import io.muster.failover.node.TestCluster;
import io.muster.failover.node.TestPlayer;
import io.muster.game.typed.wire.Mirror;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.PortBlock;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The first commands of the README, with one player who stays through a deployment and a restart. */
@Tag("operators")
@Tag("server")
class JourneyIT
{
    private static final String GAME = "my-game";
    /** The coins of a new account, and the price of a cap, in the project of {@code muster new}. */
    private static final long WELCOME = 20;
    private static final long PRICE = 15;

    private final PortBlock ports = PortBlock.claim();
    private final String project = GAME + " --no-page";
    private final String options = "--first-port " + ports.port(0) + " --set master.grace=600s " + project;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;
    private TestCluster players;
    private TestPlayer ann;
    private Mirror field;

    @AfterEach
    void stop()
    {
        CloseHelper.closeAll(players, ports);
    }

    @Test
    void shouldKeepAGameAndItsPurchasesThroughADeploymentAndARestart() throws IOException
    {
        try (OperatedServer server = new OperatedServer(folder))
        {
            server.operator.run("new " + GAME);
            server.operator.run("generate " + GAME + " --godot types");
            assertTrue(Files.readString(folder.resolve("types/my-game.gd")).contains("send_move"));
            server.start(options).awaitReady();
            final long instanceId = enter(server.operator.cluster());
            pickUpACoin();
            buyACap();
            final long coins = awaitCoins(2);
            assertTrue(coins > WELCOME - PRICE && coins < WELCOME, coins + " coins");

            Files.writeString(folder.resolve(GAME + "/config/prices.json"), "{\"daily\": 10, \"items\": {\"cap\": 2}}");
            whilePlaying(() -> server.operator.run("deploy --no-tests " + project));
            buyACap();
            assertEquals(coins - 2, awaitCoins(3));

            final Map<String, Object> before = field.state();
            whilePlaying(server::down);
            whilePlaying(() -> server.start(options).awaitReady());
            buyACap();
            assertEquals(coins - 4, awaitCoins(4));
            assertEquals(instanceId, ann.player().instanceId());
            assertEquals(before.get("coins"), field.state().get("coins"));
            pickUpACoin();
            assertTrue(awaitCoins(4) > coins - 4);
        }
    }

    private long enter(final LocalCluster cluster)
    {
        players = new TestCluster(cluster);
        ann = players.login("Ann", Credential.device(Credential.newDeviceSecret()));
        field = ann.mirrorStates();
        ann.player().rooms().create(GAME);
        players.await(() -> runner("coins") == WELCOME, ann);
        return ann.player().instanceId();
    }

    /** Waits for each step, so that no input is under way at the end. One step may reach several coins. */
    private void pickUpACoin()
    {
        final long before = runner("coins");
        final Map<?, ?> coin = (Map<?, ?>)((List<?>)field.state().get("coins")).get(0);
        while (runner("coins") == before)
        {
            final long x = runner("x");
            final long y = runner("y");
            final DirectBuffer move = field.input("move", Map.of(
                "dx", (int)coin.get("x") < x ? -1 : 1, "dy", (int)coin.get("y") < y ? -1 : 1), 0);
            ann.player().input(move, 0, move.capacity());
            players.await(() -> runner("x") != x || runner("y") != y, ann);
        }
    }

    private void buyACap()
    {
        resultOf(ann.player().services().call("meta.buy", "{\"item\": \"cap\"}"));
    }

    /** Returns the coins as soon as the game and the store agree on them, and checks the number of caps. */
    private long awaitCoins(final long caps)
    {
        players.await(() -> resultOf(ann.player().store().balances())
            .equals(Map.of("coins", runner("coins"), "cap", caps)), ann);
        return runner("coins");
    }

    /** Returns a number of the player's runner, or -1 before the first state with the runner. */
    private long runner(final String name)
    {
        return field.state().get("runners") instanceof Map<?, ?> runners && runners.get(0) instanceof Map<?, ?> own ?
            ((Number)own.get(name)).longValue() : -1;
    }

    private void whilePlaying(final Runnable command)
    {
        resultOf(CompletableFuture.runAsync(command));
    }

    private <T> T resultOf(final CompletableFuture<T> future)
    {
        players.await(future::isDone, ann);
        return future.join();
    }
}
