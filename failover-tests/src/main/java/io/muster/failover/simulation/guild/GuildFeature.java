package io.muster.failover.simulation.guild;

import io.muster.codecs.match.TextHash;
import io.muster.codecs.world.Writers;
import io.muster.failover.simulation.runtime.InvariantViolation;
import io.muster.failover.simulation.store.StoreFeature;
import io.muster.failover.simulation.world.SimulatedFeature;
import io.muster.failover.simulation.world.SimulatedWorld;
import io.muster.world.store.Change;
import io.muster.world.store.Write;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Guilds in the simulated world. They use the accounts, the world nodes and the faults of the store. */
public final class GuildFeature implements SimulatedFeature
{
    /** The asset that players move. No game grants or spends it. */
    public static final String GEMS = "guild-gems";
    static final long GEMS_OF_ACCOUNT = 100;

    private static final long SETTLE_MAX_MS = 60_000;

    final List<GuildFacet> facets = new ArrayList<>();
    final OneGuildLeader leaders = new OneGuildLeader();
    private final Set<Long> funded = new HashSet<>();
    private final StoreFeature store;
    private SimulatedWorld world;

    /** @param store must join the world before this feature. */
    public GuildFeature(final StoreFeature store)
    {
        this.store = store;
    }

    @Override
    public List<String> invariantNames()
    {
        return List.of("OneGuildLeader");
    }

    @Override
    public void join(final SimulatedWorld newWorld)
    {
        world = newWorld;
        world.checker().add(leaders);
        world.players().addFacet((player) ->
        {
            facets.add(new GuildFacet(player, store.accountOf(player), this));
            return facets.get(player.index());
        });
    }

    /** Gives an account its gems, once. The store may be away, so the account's next transfer tries again. */
    void fund(final long accountId)
    {
        final Write grant = new Write(accountId, Writers.ofOperator(TextHash.of(GEMS)), 1, 0, 0, false,
            List.of(Change.add(GEMS, GEMS_OF_ACCOUNT, "start")));
        if (accountId != 0 && store.rows().write(grant).join().isApplied())
        {
            funded.add(accountId);
        }
    }

    /** A transfer that is under way holds its gems, so the sum is checked once the feed is empty. */
    @Override
    public void settle()
    {
        world.await("AssetsConserved", SETTLE_MAX_MS, leaders::isFeedEmpty,
            "the feed still has entries, " + SETTLE_MAX_MS + " ms after the last fault");
        final long gems = store.rows().owners().stream().mapToLong(this::gemsOf).sum();
        InvariantViolation.check(gems == funded.size() * GEMS_OF_ACCOUNT, "AssetsConserved",
            funded.size() + " accounts have got " + GEMS_OF_ACCOUNT + " gems each, and all owners have " + gems);
    }

    long gemsOf(final long owner)
    {
        return store.rows().peek(owner).balances().getOrDefault(GEMS, 0L);
    }
}
