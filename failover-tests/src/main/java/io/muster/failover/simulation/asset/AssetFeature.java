package io.muster.failover.simulation.asset;

import io.muster.codecs.ChangeSettingsEncoder;
import io.muster.codecs.ClusterSetting;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.match.TextHash;
import io.muster.codecs.world.Owners;
import io.muster.codecs.world.Writers;
import io.muster.failover.simulation.game.LedgerGameType;
import io.muster.failover.simulation.runtime.InvariantViolation;
import io.muster.failover.simulation.runtime.SeededRandom;
import io.muster.failover.simulation.store.StoreFeature;
import io.muster.failover.simulation.world.SimulatedFeature;
import io.muster.failover.simulation.world.SimulatedWorld;
import io.muster.game.BalanceChange;
import io.muster.game.GameType;
import io.muster.world.store.Change;
import io.muster.world.store.Write;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Players that move assets through their guilds while they sit in games, in a cluster that is strict or
 * may become so.
 * <p>
 * AssetsConserved: no transfer changes the sum of an asset ({@link GuildFeature}), no game counts an asset that has
 * left ({@link TradingGame}), and under the strict rules no bound asset reaches a guild.
 */
public final class AssetFeature implements SimulatedFeature
{
    static final String INVARIANT = "AssetsConserved";

    /** Tradable. Markets grant and spend it. */
    static final String ORE = "ore";

    /** Tradable. No game writes it, and players move it only in a strict cluster. */
    static final String SWORD = "sword";

    /** Bound. Players try to move it only in a strict cluster. */
    static final String PASS = "pass";
    static final long START_AMOUNT = 100;

    /** Above the interval at which a game node polls a ledger. */
    private static final long SETTLE_MAX_MS = 90_000;
    private static final long QUIET_MS = 500;

    final StoreFeature store;

    /** By account, the changes of which any copy of a market was told. */
    final Map<Long, Set<BalanceChange>> told = new HashMap<>();

    SimulatedWorld world;
    LedgerGameType innerType;

    /** The last time at which a market had another balance than the store. */
    long staleMs;

    private int nodesCreated;

    /** @param store must join the world before this feature, and so must the guilds. */
    public AssetFeature(final StoreFeature store)
    {
        this.store = store;
    }

    @Override
    public List<String> invariantNames()
    {
        return List.of(INVARIANT);
    }

    /** The world calls this once for each game node, in their order. */
    @Override
    public List<GameType> gameTypes()
    {
        final int node = nodesCreated++;
        return List.of(
            new TradingGame.Type(MarketGame.NAME, this, node), new TradingGame.Type(StallGame.NAME, this, node));
    }

    @Override
    public void join(final SimulatedWorld newWorld)
    {
        world = newWorld;
        innerType = new LedgerGameType(MarketGame.NAME, TradingGame.SEATS, false, world.counters(), world.arrivals());
        world.players().addFacet((player) -> new TraderFacet(player, this));
    }

    @Override
    public void start()
    {
        final SeededRandom random = world.splitRandom();
        if (random.perMille(700))
        {
            world.schedule().schedule(random.between(1, 3_000) * SimulatedWorld.MS, this::becomeStrict);
        }
    }

    /** Makes a cluster at the level of the last release strict, and repeats that until the log has the change. */
    void becomeStrict()
    {
        if (isStrict())
        {
            return;
        }
        if (world.cluster().leader() != null)
        {
            final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
            final ChangeSettingsEncoder change = new ChangeSettingsEncoder()
                .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                .changesSeen(world.checker().model().engine().settings().changes());
            change.settingsCount(1).next().value(1).setting(ClusterSetting.STRICT);
            world.cluster().leader().onIngress(new UnsafeBuffer(buffer.byteArray(), 0, change.limit()));
        }
        world.schedule().schedule(200 * SimulatedWorld.MS, this::becomeStrict);
    }

    boolean isStrict()
    {
        return world.checker().model().engine().settings().isStrict();
    }

    /** Gives an account its assets, once. No world node reports that. */
    void fund(final long accountId)
    {
        store.rows().write(new Write(accountId, Writers.ofOperator(TextHash.of(ORE)), 1, 0, 0, false,
            Stream.of(ORE, SWORD, PASS).map((asset) -> Change.add(asset, START_AMOUNT, "start")).toList()));
    }

    long amountOf(final long owner, final String asset)
    {
        return store.rows().peek(owner).balances().getOrDefault(asset, 0L);
    }

    @Override
    public void heal()
    {
        innerType.stopFaults();
    }

    @Override
    public void settle()
    {
        world.await(INVARIANT, SETTLE_MAX_MS, () -> world.nowMs() - staleMs > QUIET_MS,
            "a game still has another balance than the store, " + SETTLE_MAX_MS + " ms after the last fault");
        store.rows().owners().forEach((owner) -> InvariantViolation.check(Owners.isAccount(owner) ||
            store.rows().peekLedger(owner).stream().noneMatch((entry) -> entry.asset().equals(PASS)),
            INVARIANT, "a guild has got an asset that is not tradable"));
    }
}
