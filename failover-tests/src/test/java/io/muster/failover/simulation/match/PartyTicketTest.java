package io.muster.failover.simulation.match;

import io.muster.client.party.PlayerParty;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.TicketState;
import io.muster.failover.simulation.party.PartyFeature;
import io.muster.failover.simulation.world.SimulatedWorld;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.function.BooleanSupplier;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The ticket that a leader submits for its party, in the simulated cluster. */
class PartyTicketTest
{
    private final MatchFeature match = new MatchFeature();
    private final PartyFeature parties = new PartyFeature();
    private final SimulatedWorld world = SimulatedWorld.scripted(1, match, parties);
    private final TicketFacet ann = match.login(0);
    private final TicketFacet bob = match.login(0);

    PartyTicketTest()
    {
        match.game.ticks = 1_000;
        match.put("teams", 2, "");
        parties.form(ann.player, bob.player);
        partyOf(ann).submitTicket("teams");
        await(() -> ann.state == TicketState.WAITING && bob.state == TicketState.WAITING);
    }

    @Test
    void shouldKeepTheTicketAndItsAgeWhileTheLeadersClientRestarts()
    {
        world.run(1_000);
        ann.restart();
        parties.facetOf(ann.player).forget();
        await(() -> ann.state == TicketState.WAITING);
        assertTrue(ann.waitedMs >= 1_000, ann.waitedMs + " ms");
        assertEquals(ann.userId(), partyOf(ann).current().orElseThrow().leaderId());

        submitOpponents();
        await(() -> ann.instanceId() != 0 && ann.instanceId() == bob.instanceId());
        assertEquals(ann.team, bob.team);
        await(() -> partyOf(bob).current().orElseThrow().queues().isEmpty());
    }

    @Test
    void shouldEndTheTicketWhenAMemberIsOut()
    {
        ann.player.logOut();
        await(() -> bob.outcome != null && partyOf(bob).current().orElseThrow().leaderId() == bob.userId());

        assertEquals(RefusalCode.PARTY_CHANGED, bob.outcome);
        assertEquals(List.of(), partyOf(bob).current().orElseThrow().queues());
    }

    @Test
    void shouldEndTheTicketForAllIfOneMemberCancels()
    {
        bob.ticket.cancel();
        await(() -> ann.outcome != null && bob.outcome != null);

        assertEquals(RefusalCode.TICKET_CANCELLED, ann.outcome);
    }

    @Test
    void shouldSeatNoMemberIfTheGameDeclinesOne()
    {
        match.game.bannedUserId = bob.userId();
        submitOpponents();
        await(() -> ann.outcome != null && bob.outcome != null);

        assertEquals(List.of(RefusalCode.SEAT_DECLINED, RefusalCode.SEAT_DECLINED), List.of(ann.outcome, bob.outcome));
        assertEquals(0, ann.seats + bob.seats);
    }

    private void submitOpponents()
    {
        match.login(0).submit("teams");
        match.login(0).submit("teams");
    }

    private PlayerParty partyOf(final TicketFacet member)
    {
        return parties.facetOf(member.player).party();
    }

    private void await(final BooleanSupplier condition)
    {
        world.await("test", 10_000, condition, "the condition does not come true");
    }
}
