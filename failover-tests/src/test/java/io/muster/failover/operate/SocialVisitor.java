package io.muster.failover.operate;

import io.muster.client.Client;
import io.muster.client.ClientSettings;
import io.muster.client.Player;
import io.muster.client.PlayerListener;
import io.muster.client.PlayerState;
import io.muster.client.Refusal;
import io.muster.client.SessionNode;
import io.muster.client.call.CallRefusedException;
import io.muster.client.chat.ChatChannel;
import io.muster.codecs.GuildAdmission;
import io.muster.codecs.RefusalCode;
import io.muster.node.Await;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;

import static io.muster.failover.operate.Operator.COMMAND_S;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** A visitor that tries each social feature on a cluster whose feature level is too low for them. */
final class SocialVisitor implements PlayerListener
{
    private final Operator operator;
    private RefusalCode requestRefusal;

    SocialVisitor(final Operator operator)
    {
        this.operator = operator;
    }

    /** The master knows no new request. World nodes wait for the level, so calls find none. */
    void expectRefusals()
    {
        final ClientSettings settings = new ClientSettings();
        settings.sessionNodes = operator.cluster().playerEndpoints().stream().map(SessionNode::of).toList();
        try (Client client = new Client(settings))
        {
            final Player player = client.player(this);
            player.login("too-early");
            await(client, () -> player.state() == PlayerState.ATTACHED);

            player.party().create();
            await(client, () -> requestRefusal != null);
            assertEquals(RefusalCode.TEMPLATE_UNKNOWN, requestRefusal);
            assertEquals(
                RefusalCode.TEMPLATE_UNKNOWN, refusalOf(client, player.guild().create("Early", GuildAdmission.OPEN)));
            assertEquals(RefusalCode.ACCOUNT_REQUIRED, refusalOf(client, player.friends().list()));
            for (final CompletableFuture<?> call : List.of(player.chat().send(ChatChannel.named("lobby"), "hello"),
                player.leaderboards().top("arena", 1)))
            {
                assertEquals(RefusalCode.NO_WORLD_NODE, refusalOf(client, call));
            }

            player.logout();
            await(client, () -> player.state() == PlayerState.CLOSED);
        }
    }

    @Override
    public void onRequestRefused(final Player player, final long requestSeq, final Refusal cause)
    {
        requestRefusal = cause.code();
    }

    private static RefusalCode refusalOf(final Client client, final CompletableFuture<?> call)
    {
        await(client, call::isDone);
        return ((CallRefusedException)assertThrows(CompletionException.class, call::join).getCause()).code();
    }

    private static void await(final Client client, final BooleanSupplier condition)
    {
        Await.until(COMMAND_S, () -> "a reply to the visitor", () ->
        {
            client.poll(System.nanoTime());
            return condition.getAsBoolean();
        });
    }
}
