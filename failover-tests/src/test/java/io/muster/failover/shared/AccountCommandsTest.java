package io.muster.failover.shared;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.muster.client.Player;
import io.muster.client.PlayerState;
import io.muster.client.account.Credential;
import io.muster.client.call.CallRefusedException;
import io.muster.codecs.GuildAdmission;
import io.muster.codecs.RefusalCode;
import io.muster.failover.node.TestPlayer;
import io.muster.failover.operate.Operator;
import io.muster.node.error.ErrorCode;
import io.muster.operations.cluster.AdminClient;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The commands {@code account} and {@code store}, directly and through the admin API. */
@OnSharedCluster
class AccountCommandsTest
{
    private static final Credential LOGIN = Credential.email("ida@example.com", "a horse with a staple");

    private final SharedCluster cluster;
    private final Operator operator;

    AccountCommandsTest(final SharedCluster cluster)
    {
        this.cluster = cluster;
        operator = cluster.operator;
    }

    @Test
    void shouldGrantToBanExportAndDeleteAnAccount()
    {
        final AdminClient api = operator.awaitApi();
        final TestPlayer ida = cluster.players.login("Ida", LOGIN);
        final long id = ida.player().account().id();
        // The API may read from a replica that is slightly behind.
        cluster.players.await(() -> api.get("/v1/accounts/" + id).path("isOnline").asBoolean(), ida);

        shouldGrantOnce(id);
        assertMatches("Account " + id + ", Ida: active.*i\\*+@example.com.*coins +500.*",
            operator.runRemote("account show ida"));
        assertMatches(".*\n2 .* sword +1 +1 .*--after 2\n", operator.runRemote("account ledger ida --limit 1"));
        assertMatches("Every world node reaches.* write .*explains every balance.*",
            operator.runRemote("store status --audit"));

        operator.runRemote("account ban ida --for 1h --reason cheating --yes");
        cluster.players.await(() -> ida.player().state() == PlayerState.CLOSED, ida);
        assertEquals(RefusalCode.ACCOUNT_BANNED,
            cluster.players.login("Ida", LOGIN).player().account().refusal().orElseThrow().code());
        final String unban = "/v1/accounts/" + id + "/unban";
        assertEquals(List.of("unbanned", "repeated"), Stream.of(1, 2).map((attempt) ->
            api.post(unban, JsonNodeFactory.instance.objectNode(), "unban-" + id).path("outcome").asText()).toList());
        final String password =
            operator.run("account reset-password ida --keep-credentials --yes").replaceAll("(?s).* is (\\w+) .*", "$1");
        assertTrue(cluster.players.login("Ida", Credential.email("ida@example.com", password)).isWelcome());
        assertMatches(".*\"ida@example.com\".*\"coins\" : 500.*",
            operator.runRemote("account export ida --reason asked"));
        operator.runRemote("account delete ida@example.com --confirm " + id);

        assertTrue(operator.execute("account grant " + id + " coins=1").hasError(ErrorCode.ACCOUNT_NOT_FOUND));
        final String audit = operator.run("audit --where target=" + id);
        assertMatches(".*delete via=api.*asked.*password via=cli.*unban via=api.*cheating.*grant coins=500.*", audit);
        assertFalse(audit.contains("example.com") || audit.contains(password), audit);
    }

    @Test
    void shouldRenameUnlinkAndExportAMutedMemberOfAGuild()
    {
        final AdminClient api = operator.awaitApi();
        final Player ivy = cluster.players.login("Ivy", Credential.device(Credential.newDeviceSecret())).player();
        final String path = "/v1/accounts/" + ivy.account().id();
        resultOf(ivy.guild().create("Climbers", GuildAdmission.BY_INVITATION));
        List.of("leaderboard put walls", "leaderboard score walls Ivy 7", "leaderboard close walls --yes",
            "leaderboard score walls Ivy 9", "account mute Ivy --channel lobby --reason spam").forEach(operator::run);
        operator.runRemote("account rename Ivy Hedera");
        cluster.players.await(() -> ivy.account().name().equals("Hedera"));

        Stream.of(ivy.account().rename("buy gold"), ivy.account().link(Credential.name("buy gold", "a long password")))
            .forEach((call) -> assertEquals(RefusalCode.MUTED, ((CallRefusedException)assertThrows(
            CompletionException.class, () -> resultOf(call)).getCause()).code()));
        resultOf(ivy.account().link(Credential.name("Hedera", "a long password")));
        operator.runRemote("account unlink Hedera " + api.get(path).at("/credentials/0/id") + " --yes");

        final JsonNode export = api.post(path + "/export", JsonNodeFactory.instance.objectNode(), "export-of-ivy");
        assertEquals(List.of("NAME", "Climbers", "7", "9", "spam"), Stream.of("/account/credentials/0/kind",
            "/guild/name", "/scores/0/value", "/scores/1/value", "/mutes/0/reason")
            .map((it) -> export.at(it).asText()).toList());
        operator.run("account ban Hedera --reason spam --yes");
        assertMatches(".*\"value\" : 9,.*", operator.run("account export Hedera"));
        operator.run("account delete Hedera --confirm " + export.at("/account/id"));
        api.post("/v1/leaderboards/walls/delete", JsonNodeFactory.instance.objectNode(), "delete-walls");
    }

    private void resultOf(final CompletableFuture<?> call)
    {
        cluster.players.await(call::isDone);
        call.join();
    }

    private void shouldGrantOnce(final long id)
    {
        final String key = " --key order-" + id;
        assertMatches("Granted. Now: 500 coins, 1 sword .*", operator.run("account grant Ida coins=500 sword=1" + key));
        assertMatches("This key was granted before.*", operator.runRemote("account grant Ida sword=1 coins=500" + key));
        assertTrue(operator.execute("account grant Ida coins=501" + key).hasError(ErrorCode.KEY_REUSED));
    }

    private static void assertMatches(final String pattern, final String text)
    {
        assertTrue(text.matches("(?s)" + pattern), text);
    }
}
