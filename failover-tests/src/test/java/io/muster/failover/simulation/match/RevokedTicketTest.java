package io.muster.failover.simulation.match;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.RevokeAccountEncoder;
import io.muster.codecs.match.PlayerAttributes;
import io.muster.failover.simulation.store.StoreFeature;
import io.muster.failover.simulation.world.SimulatedWorld;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

class RevokedTicketTest
{
    private final MatchFeature match = new MatchFeature(4);
    private final StoreFeature store = new StoreFeature();
    private final SimulatedWorld world = SimulatedWorld.scripted(1, match, store);

    @ParameterizedTest
    @EnumSource(names = {"ACCOUNT_BANNED", "OWNER_DELETED"})
    void shouldMatchNobodyWithTheTicketOfARevokedAccount(final RefusalCode code)
    {
        match.game.ticks = 1_000;
        match.put("duel", 1, "");
        final long accountId = store.accountOf(waiting().player);
        store.command((buffer, header) -> new RevokeAccountEncoder().wrapAndApplyHeader(buffer, 0, header)
            .accountId(accountId).keyEpoch(1).code(code).banUntilMs(0).limit());
        world.run(200);

        final TicketFacet second = waiting();
        assertEquals(0, second.matchId);
        final TicketFacet third = waiting();
        world.await("Convergence", 10_000, () -> third.matchId != 0 && third.matchId == second.matchId, "no match");
    }

    private TicketFacet waiting()
    {
        final TicketFacet player =
            match.login(0).submit(List.of("duel"), List.of(), new PlayerAttributes().number("skill", 1_000));
        world.run(500);

        return player;
    }
}
