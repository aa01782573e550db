package io.muster.failover.simulation.party;

import io.muster.client.party.Party;
import io.muster.client.party.PartyEvent;
import io.muster.client.room.RoomQuery;
import io.muster.codecs.GameTypes;
import io.muster.codecs.PartyChange;
import io.muster.codecs.RefusalCode;
import io.muster.failover.simulation.player.SimulatedPlayer;
import io.muster.failover.simulation.world.SimulatedWorld;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Scenarios of parties and rooms in the simulated cluster, whose invariants hold in each of them. */
class PartyScenarioTest
{
    private final PartyFeature parties = new PartyFeature();
    private final SimulatedWorld world = SimulatedWorld.scripted(1, parties);
    private final PartyFacet ann = login();
    private final PartyFacet bob = login();

    PartyScenarioTest()
    {
        parties.game.ticks = 1_000;
        parties.form(ann.player, bob.player);
    }

    @Test
    void shouldGiveTheLastSeatsToOneOfTwoPartiesAndTellTheOtherWhy()
    {
        final PartyFacet host = login();
        final PartyFacet cid = login();
        final PartyFacet dan = login();
        parties.form(cid.player, dan.player);
        host.player.create(GameTypes.bytesOf(SquadGame.NAME));
        await(() -> host.player.instanceId() != 0);

        ann.party().rooms().join(host.player.instanceId());
        cid.party().rooms().join(host.player.instanceId());
        world.run(300);

        assertEquals(2, Stream.of(ann, bob, cid, dan).filter((it) -> it.player.instanceId() != 0).count());
        assertEquals(ann.player.instanceId(), bob.player.instanceId());
        final PartyFacet loser = ann.player.instanceId() == 0 ? ann : cid;
        assertEquals(RefusalCode.PARTY_TOO_LARGE, loser.refusal);
        loser.party().rooms().join(RoomQuery.of(SquadGame.NAME));
        await(() -> loser.refusal == RefusalCode.NO_ROOM_FOUND);
    }

    @Test
    void shouldNameTheMemberThatTheGameDeclinesAndSeatThePartyLater()
    {
        parties.game.bannedUserId = bob.player.userId();
        ann.party().rooms().joinOrCreate(SquadGame.NAME);
        await(() -> ann.refusal == RefusalCode.SEAT_DECLINED);

        assertTrue(ann.events.contains(
            new PartyEvent(PartyChange.SEATS_REFUSED, bob.player.userId(), RefusalCode.SEAT_DECLINED)));
        assertEquals(0, parties.seatsWithOthers());
        parties.game.bannedUserId = 0;
        ann.party().rooms().joinOrCreate(SquadGame.NAME);
        world.cluster().leader().kill();
        await(() -> ann.player.instanceId() != 0 && bob.player.instanceId() == ann.player.instanceId());
    }

    @Test
    void shouldGiveARestartedClientItsPartyAndItsInvitations()
    {
        final PartyFacet cid = login();
        ann.party().share(new byte[]{ 7 });
        ann.party().invite(cid.player.userId());
        await(() -> !cid.party().invitations().isEmpty());

        for (final PartyFacet restarted : List.of(ann, cid))
        {
            restarted.player.restart();
            restarted.forget();
        }
        await(() -> ann.party().current().isPresent() && !cid.party().invitations().isEmpty());

        final Party party = ann.party().current().orElseThrow();
        assertEquals(ann.player.userId(), party.leaderId());
        assertEquals(List.of(cid.player.userId()), party.invited());
        assertEquals(7, party.shared().get());
    }

    @Test
    void shouldKeepOutAKickedMemberAndAPlayerWhoseInvitationIsWithdrawn()
    {
        final Party party = ann.party().current().orElseThrow();
        bob.party().kick(ann.player.userId());
        await(() -> bob.refusal == RefusalCode.NOT_PARTY_LEADER);
        ann.party().kick(bob.player.userId());
        await(() -> bob.party().current().isEmpty());
        bob.party().joinByCode(party.code());
        await(() -> bob.refusal == RefusalCode.CODE_UNKNOWN);

        ann.party().invite(bob.player.userId());
        await(() -> !bob.party().invitations().isEmpty());
        ann.party().withdraw(bob.player.userId());
        await(() -> bob.party().invitations().isEmpty());
        bob.party().accept(party.partyId());
        await(() -> bob.refusal == RefusalCode.PARTY_INVITATION_UNKNOWN);
        assertEquals(1, ann.party().current().orElseThrow().members().size());
    }

    private PartyFacet login()
    {
        final SimulatedPlayer player = world.players().add();
        await(() -> player.userId() != 0);
        return parties.facetOf(player);
    }

    private void await(final BooleanSupplier condition)
    {
        world.await("test", 10_000, condition, "the condition does not come true");
    }
}
