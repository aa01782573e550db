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
import io.muster.node.Await;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;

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
        import io.muster.game.shared.*;
        @Config @Config.Public record Fares(int ticket) { }
        record Toll() implements Question<Integer> { }
        @Service class Booth {
            @Callable void ride(Call call) { call.grant("rides", call.config(Fares.class).ticket()); }
            @Callable Answer<Integer> cross(Call call) {
                return call.ask(SharedOwner.of("bridge", "1"), new Toll()).paying("rides", 1); }
            @On(Hook.ASKED) int toll(Call call, Toll toll) { return call.config(Fares.class).ticket(); }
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
        final List<String> changed = new CopyOnWriteArrayList<>();
        player.versions().listenToConfig(changed::add);
        resultOf(player.services().call("booth.ride", "{}"));
        deploy(project, 90);
        try
        {
            awaitNewFares(ada, changed);
            for (final String method : List.of("booth.ride", "booth.cross"))
            {
                assertEquals(RefusalCode.CONFIG_CHANGED, refusalOf(player.services().call(method, "{}")));
            }
            assertEquals(Map.of("rides", 10L), resultOf(player.store().balances()));
            assertEquals("{\"ticket\":90}", resultOf(player.versions().config("turnstile", "fares")));
            assertEquals("{\"size\":10}", resultOf(player.versions().config("turnstile", "steps")));
            assertEquals("90", resultOf(player.services().call("booth.cross", "{}")));
            changed.clear();
            player.leave(player.instanceId());
            players.await(() -> !ada.isSeated(), ada);
        }
        finally
        {
            operator.run("rollback");
        }
        awaitNewFares(ada, changed);
    }

    /** The session node and the game node each learn of a release by themselves. */
    private void awaitNewFares(final TestPlayer ada, final List<String> changed)
    {
        players.await(() -> changed.contains("fares"), ada);
        Await.until(Operator.COMMAND_S, () -> "the old fare is refused",
            () -> resultOf(ada.player().services().call("booth.fare", "{}").handle((fare, failure) -> fare == null)));
        assertEquals(RefusalCode.CONFIG_CHANGED, refusalOf(ada.player().services().call("booth.fare", "{}")));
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
