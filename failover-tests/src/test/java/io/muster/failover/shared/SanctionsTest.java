package io.muster.failover.shared;

import io.muster.client.Player;
import io.muster.client.PlayerState;
import io.muster.client.account.Credential;
import io.muster.client.call.CallRefusedException;
import io.muster.client.chat.ChatChannel;
import io.muster.client.chat.ChatMessage;
import io.muster.client.chat.PlayerChat;
import io.muster.client.store.PlayerStore;
import io.muster.codecs.GuildAdmission;
import io.muster.codecs.LeaderboardView;
import io.muster.codecs.RefusalCode;
import io.muster.failover.node.TestCluster;
import io.muster.failover.operate.Operator;
import io.muster.node.error.ErrorCode;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The cells of docs/reference/sanctions.md that span several processes, from the operator's commands to the SDK. */
@OnSharedCluster
class SanctionsTest
{
    private static final ChatChannel DOCK = ChatChannel.named("dock");

    private final Operator operator;
    private final TestCluster players;

    SanctionsTest(final SharedCluster cluster)
    {
        operator = cluster.operator;
        players = cluster.players;
    }

    @Test
    void shouldGiveTheRankAndTheRewardOfABannedAccountToTheNextAndKeepTheEvidence()
    {
        final Player cheater = login("Sven", Credential.device(Credential.newDeviceSecret()));
        final Player honest = login("Saskia", Credential.device(Credential.newDeviceSecret()));
        final long cheaterId = cheater.account().id();
        resultOf(cheater.chat().send(DOCK, "buy my cheat"));
        resultOf(cheater.friends().request(honest.account().id()));
        operator.run("leaderboard put regatta --rewards 1:oars=1");
        operator.run("leaderboard score regatta Sven 9");
        operator.run("leaderboard score regatta Saskia 5");

        operator.run("account ban Sven --yes --reason cheating");
        players.await(() -> cheater.state() == PlayerState.CLOSED);
        operator.run("leaderboard close regatta --yes");
        players.await(() -> !operator.awaitApi().get("/v1/leaderboards/regatta/seasons").path("items").isEmpty());
        assertEquals(Map.of("oars", 1L), resultOf(honest.store().balances()));
        assertFalse(operator.run("account show Sven").contains("oars"));

        final ChatMessage message = resultOf(honest.chat().history(DOCK, PlayerChat.NEWEST, 1)).messages().get(0);
        operator.run("reports close " + resultOf(honest.reports().report(message, "spam")) + " upheld");
        assertEquals(List.of(), resultOf(honest.friends().accept(cheaterId)).incoming());

        final Player reader = login("Selma", Credential.device(Credential.newDeviceSecret()));
        operator.run("account ban Saskia --yes --reason mistake");
        assertEquals(List.of(), closedRanks(reader));
        assertTrue(operator.run("leaderboard top regatta --season 1").contains("Saskia"));
        operator.run("account unban Saskia");
        assertEquals(List.of("1 Saskia"), closedRanks(reader));
    }

    @Test
    void shouldRenameTheGuildOfAMutedLeaderAndKeepTheMuteThroughADeletion()
    {
        final Credential device = Credential.device(Credential.newDeviceSecret());
        final Player leader = login("Sixten", device);
        final long id = resultOf(leader.guild().create("Rude Words", GuildAdmission.OPEN));
        resultOf(leader.guild().write("slogan", PlayerStore.ABSENT, "rude".getBytes(StandardCharsets.UTF_8)));
        resultOf(leader.guild().write("rules", PlayerStore.ABSENT, new byte[1]));
        operator.awaitApi();
        operator.run("account mute Sixten --reason insults");

        assertTrue(operator.execute("guild rename " + id + " <b>").hasError(ErrorCode.OPTION_INVALID));
        operator.runRemote("guild rename " + id + " Swifts --reason reported");
        operator.runRemote("guild clear-texts " + id);
        assertMuted(leader.guild().rename("Rude Again"));
        assertMuted(leader.guild().write("motto", PlayerStore.ABSENT, new byte[1]));
        assertTrue(operator.runRemote("guild documents " + id).contains("rude"));
        operator.runRemote("guild remove-document " + id + " slogan --reason reported");
        resultOf(leader.guild().delete("rules", PlayerStore.ANY_VERSION));
        assertFalse(operator.run("guild documents " + id).matches("(?s).*(slogan|rules).*"));
        assertTrue(operator.execute("guild remove-document " + id + " slogan").hasError(ErrorCode.OPTION_INVALID));
        assertEquals("Swifts", resultOf(leader.guild().search("swift", "")).items().get(0).name());

        resultOf(leader.account().delete());
        final Player again = players.attempt("Sixtus", (it) -> it.account().loginOrCreate(device, "Sixtus")).player();
        assertEquals(RefusalCode.ACCOUNT_BANNED, again.account().refusal().orElseThrow().code());
    }

    private Player login(final String name, final Credential credential)
    {
        return players.login(name, credential).player();
    }

    private List<String> closedRanks(final Player reader)
    {
        return resultOf(reader.leaderboards().read("regatta", 1, LeaderboardView.TOP, "", 9)).entries().stream()
            .map((it) -> it.rank() + " " + it.name()).toList();
    }

    private void assertMuted(final CompletableFuture<?> call)
    {
        final Throwable cause = assertThrows(CompletionException.class, () -> resultOf(call)).getCause();
        assertEquals(RefusalCode.MUTED, ((CallRefusedException)cause).code());
    }

    private <T> T resultOf(final CompletableFuture<T> call)
    {
        players.await(call::isDone);

        return call.join();
    }
}
