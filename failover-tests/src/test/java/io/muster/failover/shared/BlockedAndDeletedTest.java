package io.muster.failover.shared;

import io.muster.client.Player;
import io.muster.client.account.Credential;
import io.muster.client.call.CallRefusedException;
import io.muster.client.chat.ChatChannel;
import io.muster.client.chat.PlayerChat;
import io.muster.codecs.RefusalCode;
import io.muster.failover.node.TestCluster;
import io.muster.failover.node.TestPlayer;
import io.muster.failover.operate.Operator;
import io.muster.failover.operate.StudioProject;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** A service beside a running game, with a player that is first blocked and then deleted. */
@OnSharedCluster
class BlockedAndDeletedTest
{
    private static final String BOOTH = """
        package games;
        import io.muster.game.Config;
        import io.muster.game.service.*;
        @Config @Config.Public record Fares(int ticket) { }
        @Service class Booth {
            @Callable int fare(Call call) { return call.config(Fares.class).ticket(); }
            @Callable void give(Call call, long to) { call.grant("pins", 1); call.transfer(to, "pins", 1); }
        }
        """;

    private final Operator operator;
    private final TestCluster players;

    BlockedAndDeletedTest(final SharedCluster cluster)
    {
        operator = cluster.operator;
        players = cluster.players;
    }

    @Test
    void shouldShowThePriceThatIsTakenAndLetNothingPassABlockOrADeletion() throws IOException
    {
        final StudioProject project = new StudioProject(operator.folder().resolve("booth"))
            .write("pom.xml", "<project/>").withSource("\"counter\"", "\"turnstile\"")
            .write("src/main/java/games/Booth.java", BOOTH);
        final TestPlayer ada = players.login("Bodil", Credential.device(Credential.newDeviceSecret()));
        deploy(project, 10);
        try
        {
            players.await(() -> operator.run("services").contains("booth.give"));
            changePricesInARoom(project, ada);
            blockAndDelete(ada.player());
        }
        finally
        {
            operator.run(SharedCluster.BACK_TO_JARS);
            players.await(() -> !operator.run("services").contains("booth.give"));
        }
    }

    private void deploy(final StudioProject project, final int number) throws IOException
    {
        project.write("config/steps.json", "{\"size\": " + number + "}")
            .write("config/fares.json", "{\"ticket\": " + number + "}");
        operator.run("deploy booth --force");
    }

    private void changePricesInARoom(final StudioProject project, final TestPlayer ada) throws IOException
    {
        final Player player = ada.player();
        player.rooms().create("turnstile");
        players.await(ada::isSeated, ada);
        assertEquals("{\"ticket\":10}", resultOf(player.versions().config("turnstile", "fares")));
        deploy(project, 90);
        try
        {
            assertEquals("{\"ticket\":90}", resultOf(player.versions().config("turnstile", "fares")));
            assertEquals("{\"size\":10}", resultOf(player.versions().config("turnstile", "steps")));
            player.leave(player.instanceId());
            players.await(() -> !ada.isSeated(), ada);
        }
        finally
        {
            operator.run("rollback");
        }
    }

    private void blockAndDelete(final Player ada)
    {
        final Player bob = players.login("Birger", Credential.device(Credential.newDeviceSecret())).player();
        final long bobId = bob.account().id();
        resultOf(bob.chat().sendPrivate(ada.account().id(), "hello"));
        resultOf(ada.friends().block(bobId));

        assertEquals(0, resultOf(ada.chat().history(ChatChannel.INBOX, PlayerChat.NEWEST, 0)).unread());
        assertEquals(RefusalCode.RECEIVER_FULL,
            refusalOf(bob.services().call("booth.give", "{\"to\":\"" + ada.account().id() + "\"}")));

        operator.run("account delete Birger --confirm " + bobId);
        assertFalse(operator.run("account friends Bodil").contains(Long.toString(bobId)));
        assertEquals(RefusalCode.RECEIVER_UNKNOWN,
            refusalOf(ada.services().call("booth.give", "{\"to\":\"" + bobId + "\"}")));
    }

    private <T> T resultOf(final CompletableFuture<T> call)
    {
        players.await(call::isDone);
        return call.join();
    }

    private RefusalCode refusalOf(final CompletableFuture<?> call)
    {
        return ((CallRefusedException)assertThrows(CompletionException.class, () -> resultOf(call)).getCause()).code();
    }
}
