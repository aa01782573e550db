package io.muster.failover.simulation.match;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.TicketState;
import io.muster.codecs.match.PlayerAttributes;
import io.muster.failover.simulation.sanction.ScriptedSanction;
import io.muster.failover.simulation.store.StoreFeature;
import io.muster.failover.simulation.world.SimulatedWorld;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

/** The row of docs/reference/sanctions.md about tickets. */
class SanctionedTicketTest
{
    private final MatchFeature match = new MatchFeature(4);
    private final StoreFeature store = new StoreFeature();
    private final SimulatedWorld world = SimulatedWorld.scripted(1, match, store);

    @BeforeEach
    void putQueue()
    {
        match.game.ticks = 1_000;
        match.put("duel", 1, "");
    }

    @ParameterizedTest
    @EnumSource(names = { "BAN", "KICK", "DELETION" })
    void shouldMatchNobodyWithTheTicketOfARemovedUser(final ScriptedSanction sanction)
    {
        sanction.impose(world, store, waiting().player, null);

        final TicketFacet second = waiting();
        assertEquals(0, second.matchId);
        final TicketFacet third = waiting();
        world.await("Convergence", 10_000, () -> third.matchId != 0 && third.matchId == second.matchId, "no match");
    }

    @Test
    void shouldMatchAMutedPlayer()
    {
        final TicketFacet muted = waiting();
        ScriptedSanction.MUTE.impose(world, store, muted.player, null);

        final TicketFacet second = waiting();
        world.await("Convergence", 10_000, () -> muted.matchId != 0 && muted.matchId == second.matchId, "no match");
    }

    @ParameterizedTest
    @ValueSource(booleans = { true, false })
    void shouldHoldABlockAlsoIfTheStoreIsAwayAtTheLogin(final boolean isAway)
    {
        final TicketFacet pest = waiting();
        final TicketFacet blocker = match.login(0);
        ScriptedSanction.BLOCK.impose(world, store, pest.player, blocker.player);
        submit(logInAgain(blocker, isAway));
        store.rows().setAway(false);
        world.await("Convergence", 10_000, () -> blocker.state == TicketState.WAITING, "the ticket is not offered");
        world.run(500);
        assertEquals(List.of(0L, 0L), List.of(pest.matchId, blocker.matchId));

        waiting();
        waiting();
        world.await("Convergence", 10_000, () -> pest.matchId != 0 && blocker.matchId != 0, "no matches");
        assertNotEquals(pest.matchId, blocker.matchId);
    }

    @Test
    void shouldEndATicketAtItsTimeoutIfTheBlocksNeverLoad()
    {
        final TicketFacet player = submit(logInAgain(match.login(0), true));

        world.await("Convergence", 60_000, () -> player.outcome != null, "the ticket has not ended");
        assertEquals(List.of(TicketState.SENT, RefusalCode.TICKET_TIMED_OUT), List.of(player.state, player.outcome));
    }

    private TicketFacet logInAgain(final TicketFacet player, final boolean isStoreAway)
    {
        final long userId = player.userId();
        store.rows().setAway(isStoreAway);
        player.player.logOut();
        world.await("Convergence", 10_000, () -> player.player.isFree() && player.userId() != userId, "no login");

        return player;
    }

    private TicketFacet waiting()
    {
        return submit(match.login(0));
    }

    private TicketFacet submit(final TicketFacet player)
    {
        player.submit(List.of("duel"), List.of(), new PlayerAttributes().number("skill", 1_000));
        world.run(500);

        return player;
    }
}
