package io.muster.failover.shared;

import io.muster.benchmarks.calls.ServiceJar;
import io.muster.client.Player;
import io.muster.client.account.Credential;
import io.muster.client.call.CallRefusedException;
import io.muster.client.party.PartyOptions;
import io.muster.codecs.GuildAdmission;
import io.muster.codecs.RefusalCode;
import io.muster.failover.node.TestCluster;
import io.muster.failover.operate.Operator;
import io.muster.node.Await;
import org.junit.jupiter.api.Test;

import java.nio.file.Files;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A guild's vault, a visit, and what a call reads of others, with the master's real tables. */
@OnSharedCluster
class SharedOwnersOnNodesTest
{
    private static final String SOURCE = """
        package games;
        import io.muster.game.*;
        import io.muster.game.service.*;
        import io.muster.game.shared.*;
        @Service class Vault {
            @Saved(isPublic = true) record Relic(int age) { }
            record Store() implements Question<Integer> { }
            record Bonus(long to) { }
            @Callable void find(Call call) {
                call.save(new Relic(9));
                call.grant("gold", 5);
                call.score("relics", 40); }
            @Callable Answer<Integer> store(Call call, long guild) {
                return call.ask(SharedOwner.guild(guild), new Store()).giving(Relic.class, Saved.MAIN)
                    .paying("gold", 2); }
            @Saved record Rune(int power) { }
            @On(Hook.ASKED) int onStore(Call call, Store store) {
                call.save("forged", new Rune(3));
                return call.about(call.owner()).members().size(); }
            @Callable int power(Call call) { return call.load(Rune.class, "forged").power(); }
            @Callable String about(Call call, long id) {
                AccountView it = call.about(id);
                return String.join(" ", it.name(), "" + it.friends().contains(call.accountId()),
                    "" + it.party().indexOf(call.accountId()), "" + it.blocked(),
                    "" + call.about(SharedOwner.guild(it.guild().id())).balance("gold"),
                    "" + it.rank("relics").map(SeasonRank::value), "" + it.rank("none"), "" + it.load(Relic.class)); }
            @Callable(Callable.Callers.BACKEND) void bonus(Call call, long to) { call.sendToAll(new Bonus(to)); }
            @On(Hook.TIMER) void onBonus(Call call, Bonus bonus) {
                call.require(call.accountId() == bonus.to(), "NOT_FOR_OTHER_TESTS");
                call.grant("gold", 10); } }
        """;

    private final Operator operator;
    private final TestCluster players;

    SharedOwnersOnNodesTest(final SharedCluster cluster)
    {
        operator = cluster.operator;
        players = cluster.players;
    }

    @Test
    void shouldReturnTheDocumentsOfAGuildThatEnds() throws Exception
    {
        final Player ada = players.login("VaultAda", Credential.device(Credential.newDeviceSecret())).player();
        final Player bob = players.login("VaultBob", Credential.device(Credential.newDeviceSecret())).player();
        operator.run("leaderboard put relics");
        operator.run(
            "deploy --force " + ServiceJar.write(Files.createDirectory(operator.folder().resolve("vault")), SOURCE));
        try
        {
            final long guild = unite(ada, bob);
            final String store = "{\"guild\":" + guild + "}";
            players.await(() -> operator.run("services").contains("vault.store"));
            resultOf(bob.services().call("vault.find", "{}"));
            awaitAbout(ada, bob, "VaultBob true 0 [] 0 Optional[40] Optional.empty Optional[Relic[age=9]]");

            assertEquals("2", resultOf(bob.services().call("vault.store", store)));
            awaitAbout(ada, bob, "VaultBob true 0 [] 2 Optional[40] Optional.empty Optional.empty");
            assertTrue(operator.run("services guild/" + guild).matches("(?s).*gold +2.*relic +main.*age.*"));
            resultOf(ada.guild().disband());

            awaitAbout(ada, bob, "VaultBob true 0 [] 0 Optional[40] Optional.empty Optional[Relic[age=9]]");
            players.await(() -> resultOf(ada.services().call("vault.power", "{}")).equals("3"));
            final Throwable refusal =
                assertThrows(CompletionException.class, () -> resultOf(bob.services().call("vault.store", store)));
            assertEquals(RefusalCode.RECEIVER_UNKNOWN, ((CallRefusedException)refusal.getCause()).code());
            operator.run("call vault.bonus {\"to\":" + ada.account().id() + "}");
            Await.until(Operator.COMMAND_S, () -> "the guild's gold and the bonus",
                () -> resultOf(ada.store().balances()).equals(Map.of("gold", 12L)));
            players.await(() -> !operator.run("work list 0").contains("visit"));
        }
        finally
        {
            operator.run(SharedCluster.BACK_TO_JARS);
            players.await(() -> !operator.run("services").contains("vault.store"));
        }
    }

    /** Makes two players friends, a party and a guild. */
    private long unite(final Player leader, final Player member)
    {
        resultOf(leader.friends().request(member.account().id()));
        resultOf(member.friends().accept(leader.account().id()));
        leader.party().create(PartyOptions.DEFAULT);
        players.await(() -> leader.party().current().isPresent());
        leader.party().invite(member.userId());
        players.await(() -> !member.party().invitations().isEmpty());
        member.party().accept(leader.party().current().orElseThrow().partyId());
        final long guild = resultOf(leader.guild().create("Vault Keepers", GuildAdmission.OPEN));
        resultOf(member.guild().apply(guild));
        return guild;
    }

    private void awaitAbout(final Player reader, final Player other, final String expected)
    {
        final Supplier<String> about =
            () -> resultOf(reader.services().call("vault.about", "{\"id\":" + other.account().id() + "}"));
        Await.until(Operator.COMMAND_S, () -> expected + " instead of " + about.get(),
            () -> about.get().equals('"' + expected + '"'));
    }

    private <T> T resultOf(final CompletableFuture<T> call)
    {
        players.await(call::isDone);
        return call.join();
    }
}
