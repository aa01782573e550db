package io.muster.failover.operate;

import io.muster.client.Client;
import io.muster.client.ClientSettings;
import io.muster.client.Output;
import io.muster.client.Player;
import io.muster.client.PlayerListener;
import io.muster.client.PlayerState;
import io.muster.client.SessionNode;
import io.muster.client.account.Credential;
import io.muster.client.request.InstanceOptions;
import io.muster.node.Await;
import io.muster.operations.local.PortBlock;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A game of an account on separate nodes, through a stop of the cluster and a restart of its last game node. */
@Tag("operators")
class SavedGamesIT implements PlayerListener
{
    private final PortBlock ports = PortBlock.claim();

    @TempDir
    private Path folder;
    private Client client;
    private String shown = "";
    private int stored;

    @AfterEach
    void stop()
    {
        new Operator(folder).downIfUp();
        ports.close();
    }

    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void shouldPlayOnAfterDownAndUpAndAfterARestartOfTheLastGameNode()
    {
        final Operator operator = new Operator(folder);
        operator.up(ports);
        final ClientSettings settings = new ClientSettings();
        settings.sessionNodes = operator.cluster().playerEndpoints().stream().map(SessionNode::of).toList();
        try (Client opened = new Client(settings))
        {
            client = opened;
            final Player player = client.player(this);
            player.account().loginOrCreate(Credential.device(Credential.newDeviceSecret()), "");
            await(() -> player.state() == PlayerState.ATTACHED);
            player.rooms().create("hero-hall",
                InstanceOptions.DEFAULT.joinData("Ada".getBytes(StandardCharsets.UTF_8)));
            await(() -> shown.startsWith("Ada has level "));
            final long instanceId = player.instanceId();
            train(player);

            final String output = whilePolling(() -> operator.run("down"));
            assertTrue(output.contains("games saved for the next start: 1"), output);
            whilePolling(() -> operator.up(ports));
            train(player);

            whilePolling(() -> operator.run("stop game-2 --yes"));
            assertTrue(whilePolling(() -> operator.run("leave --self --config data/conf/game-1.conf --grace 1h"))
                .contains("loses no game"));
            whilePolling(() -> operator.run("stop game-1 --now --yes"));
            whilePolling(() -> operator.run("start game-1"));
            train(player);

            assertEquals(instanceId, player.instanceId());
            final CompletableFuture<Map<String, Long>> balances = player.store().balances();
            await(balances::isDone);
            assertEquals(3, balances.join().get("coins"));
        }
    }

    @Override
    public void onOutput(final Player player, final Output output)
    {
        shown = output.payload().getStringWithoutLengthUtf8(0, output.payload().capacity());
        stored += shown.contains(", coins ") ? 1 : 0;
    }

    private void train(final Player player)
    {
        final byte[] train = "train".getBytes(StandardCharsets.UTF_8);
        final int before = stored;
        player.input(new UnsafeBuffer(train), 0, train.length);
        await(() -> stored > before);
    }

    private String whilePolling(final Supplier<String> command)
    {
        final CompletableFuture<String> output = CompletableFuture.supplyAsync(command);
        await(output::isDone);
        return output.join();
    }

    private void await(final BooleanSupplier condition)
    {
        Await.until(Operator.COMMAND_S, () -> shown, () ->
        {
            client.poll(System.nanoTime());
            return condition.getAsBoolean();
        });
    }
}
