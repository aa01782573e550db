package io.muster.failover.shared;

import io.muster.client.party.Party;
import io.muster.client.party.PartyMember;
import io.muster.client.request.InstanceOptions;
import io.muster.client.room.RoomAccess;
import io.muster.client.state.Identity;
import io.muster.failover.node.TestCluster;
import io.muster.failover.node.TestPlayer;
import io.muster.failover.operate.Operator;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A party from the SDK to the game: an invitation, a restart of the leader's client, and a room. */
@OnSharedCluster
class PartiesTest
{
    private final Operator operator;
    private final TestCluster players;

    PartiesTest(final SharedCluster cluster)
    {
        operator = cluster.operator;
        players = cluster.players;
    }

    @Test
    void shouldOutliveARestartOfTheLeaderAndSeatAllMembers()
    {
        final TestPlayer first = players.login("Paula");
        final TestPlayer member = players.login("Quentin");
        first.player().party().create();
        first.player().party().inviteByName("Quentin");
        players.await(() -> !member.player().party().invitations().isEmpty(), first, member);
        final long partyId = member.player().party().invitations().get(0).partyId();
        member.player().party().accept(partyId);
        players.await(() -> member.player().party().current().isPresent(), first, member);

        final Identity identity = players.identity(first);
        first.player().close();
        final TestPlayer leader = players.restart(identity);
        players.await(() -> leader.player().party().current().isPresent(), leader, member);
        final Party party = leader.player().party().current().orElseThrow();
        assertEquals(leader.player().userId(), party.leaderId());
        assertEquals(List.of("Paula", "Quentin"), party.members().stream().map(PartyMember::name).toList());
        final String found = operator.run("find party-users --where party=" + partyId);
        assertTrue(found.contains(Long.toString(party.leaderId())), found);

        leader.player().party().rooms().create(Puppet.NAME, InstanceOptions.DEFAULT, RoomAccess.PRIVATE);
        players.await(() -> leader.isSeated() && member.isSeated(), leader, member);
        assertEquals(leader.player().instanceId(), member.player().instanceId());
    }
}
