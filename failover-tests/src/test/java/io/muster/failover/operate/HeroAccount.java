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
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;

import static io.muster.failover.operate.Operator.COMMAND_S;

/** A device whose account earns coins in the sample game {@code hero-hall}. Each method logs in and out. */
final class HeroAccount
{
    private final Credential device = Credential.device(Credential.newDeviceSecret());
    private final Operator operator;

    private String shown;

    HeroAccount(final Operator operator)
    {
        this.operator = operator;
    }

    /** Trains a hero once, and waits until the game reports that the coin is stored. */
    void earnACoin()
    {
        whileLoggedIn((client, player) ->
        {
            player.rooms().create("hero-hall",
                InstanceOptions.DEFAULT.joinData("Ada".getBytes(StandardCharsets.UTF_8)));
            await(client, player, () -> shown.startsWith("Ada has level "));
            final byte[] train = "train".getBytes(StandardCharsets.UTF_8);
            shown = "";
            player.input(new UnsafeBuffer(train), 0, train.length);
            await(client, player, () -> shown.contains(", coins "));
            return null;
        });
    }

    long id()
    {
        return whileLoggedIn((client, player) -> player.account().id());
    }

    long coins()
    {
        return whileLoggedIn((client, player) ->
        {
            final CompletableFuture<Map<String, Long>> balances = player.store().balances();
            await(client, player, balances::isDone);
            return balances.join().getOrDefault("coins", 0L);
        });
    }

    private <T> T whileLoggedIn(final BiFunction<Client, Player, T> steps)
    {
        final ClientSettings settings = new ClientSettings();
        settings.sessionNodes = operator.cluster().playerEndpoints().stream().map(SessionNode::of).toList();
        shown = "";
        try (Client client = new Client(settings))
        {
            final Player player = client.player(new PlayerListener()
            {
                @Override
                public void onOutput(final Player ignored, final Output output)
                {
                    shown = output.payload().getStringWithoutLengthUtf8(0, output.payload().capacity());
                }
            });
            player.account().loginOrCreate(device, "");
            await(client, player, () -> player.state() == PlayerState.ATTACHED);
            final T result = steps.apply(client, player);
            player.logout();
            await(client, player, () -> player.state() == PlayerState.CLOSED);
            return result;
        }
    }

    private void await(final Client client, final Player player, final BooleanSupplier condition)
    {
        Await.until(COMMAND_S, () -> player.state() + " " + player.account().refusal() + " " + shown, () ->
        {
            client.poll(System.nanoTime());
            return condition.getAsBoolean();
        });
    }
}
