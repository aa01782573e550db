package io.muster.failover.shared;

import io.muster.client.Player;
import io.muster.client.account.Credential;
import io.muster.client.call.CallRefusedException;
import io.muster.client.guild.GuildChange;
import io.muster.client.guild.GuildMember;
import io.muster.client.guild.PlayerGuild;
import io.muster.client.store.PlayerStore;
import io.muster.codecs.GuildAction;
import io.muster.codecs.GuildAdmission;
import io.muster.codecs.GuildMemberState;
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
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A guild from the SDK and the operator's commands to the databases. */
@OnSharedCluster
class GuildLifeTest
{
    private final Operator operator;
    private final TestCluster players;

    GuildLifeTest(final SharedCluster cluster)
    {
        operator = cluster.operator;
        players = cluster.players;
    }

    @Test
    void shouldFoundFillFundAndDisbandAGuild()
    {
        final Player leader = players.login("Gudrun", Credential.device(Credential.newDeviceSecret())).player();
        final Player member = players.login("Gunnar", Credential.device(Credential.newDeviceSecret())).player();
        final PlayerGuild owls = leader.guild();
        assertRefused(RefusalCode.NAME_SYMBOL, owls.create("<b>Owls</b>", GuildAdmission.OPEN));
        final long id = resultOf(owls.create(" Night  Owls ", GuildAdmission.BY_INVITATION));
        assertRefused(RefusalCode.GUILD_NAME_TAKEN, member.guild().create("NIGHT OWLS", GuildAdmission.OPEN));
        assertEquals("Night Owls", resultOf(member.guild().search("NIGHT O", "")).items().get(0).name());
        assertRefused(RefusalCode.GUILD_UNKNOWN, member.guild().roster(1, ""));

        resultOf(owls.invite(member.account().id()));
        assertEquals(1, resultOf(owls.invitees()).size());
        resultOf(member.guild().acceptInvitation(id));
        assertEquals(List.of(GuildMemberState.ONLINE, GuildMemberState.ONLINE),
            resultOf(member.guild().roster(id, "")).members().items().stream().map(GuildMember::state).toList());

        shouldGuardTheStore(owls, member.guild());
        assertEquals(List.of(GuildAction.WRITE_DOCUMENT, GuildAction.DEPOSIT, GuildAction.ACCEPT_INVITATION,
            GuildAction.INVITE, GuildAction.CREATE),
            resultOf(owls.audit("")).items().stream().map(GuildChange::action).toList());

        shouldObeyAnOperator(id, member.account().id());
        players.await(() -> owls.membership().isEmpty() && member.guild().membership().isEmpty());
    }

    private void shouldGuardTheStore(final PlayerGuild leader, final PlayerGuild member)
    {
        operator.run("asset put gems --tradable");
        operator.run("account grant Gunnar gems=50 --key guild-gems");
        resultOf(member.deposit("gems", 30));
        assertRefused(RefusalCode.BALANCE_TOO_LOW, member.deposit("gems", 30));
        assertRefused(RefusalCode.GUILD_PERMISSION_MISSING, member.withdraw("gems", 1));
        assertEquals(Map.of("gems", 30L), resultOf(leader.balances()));

        final byte[] motto = "Stay up".getBytes(StandardCharsets.UTF_8);
        assertRefused(RefusalCode.GUILD_PERMISSION_MISSING, member.write("motto", PlayerStore.ABSENT, motto));
        resultOf(leader.write("motto", PlayerStore.ABSENT, motto));
        assertEquals("Stay up", resultOf(member.read("motto")).orElseThrow().text());
    }

    private void shouldObeyAnOperator(final long id, final long memberId)
    {
        operator.awaitApi();
        assertMatches(".*" + id + " +Night Owls +2 .*", operator.runRemote("guild find night"));
        operator.runRemote("guild set-leader " + id + " " + memberId);
        assertMatches(".*Gudrun +1 .*Gunnar +0 .*gems +30.*", operator.run("guild show " + id));
        assertTrue(operator.execute("guild kick " + id + " 1").hasError(ErrorCode.GUILD_NOT_FOUND));
        operator.runRemote("guild disband " + id + " --yes --reason reported");
        assertMatches(".*deposit .*30 +gems.*create .*", operator.runRemote("guild audit " + id));
        assertMatches(".*guild-" + id + ".*reported.*", operator.run("audit --where target=" + id));
    }

    private <T> T resultOf(final CompletableFuture<T> call)
    {
        players.await(call::isDone);
        return call.join();
    }

    private void assertRefused(final RefusalCode code, final CompletableFuture<?> call)
    {
        final Throwable cause = assertThrows(CompletionException.class, () -> resultOf(call)).getCause();
        assertEquals(code, ((CallRefusedException)cause).code());
    }

    private static void assertMatches(final String pattern, final String text)
    {
        assertTrue(text.matches("(?s)" + pattern), text);
    }
}
