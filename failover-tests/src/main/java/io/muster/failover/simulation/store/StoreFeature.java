package io.muster.failover.simulation.store;

import io.muster.failover.simulation.game.LedgerGameType;
import io.muster.failover.simulation.log.SimulatedCluster;
import io.muster.failover.simulation.node.SimulatedGameNode;
import io.muster.failover.simulation.node.SimulatedNode;
import io.muster.failover.simulation.node.SimulatedWorldNode;
import io.muster.failover.simulation.player.SimulatedPlayer;
import io.muster.failover.simulation.runtime.SeededRandom;
import io.muster.failover.simulation.world.SimulatedFeature;
import io.muster.failover.simulation.world.SimulatedWorld;
import io.muster.game.GameType;
import io.muster.game.Leaderboard;
import io.muster.game.Stage;
import io.muster.world.WorldFeatures;
import io.muster.world.link.Outbox;
import io.muster.world.outside.Outside;
import io.muster.world.service.ServiceEnvironment;
import io.muster.world.store.MemoryStore;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.Consumer;

/** The store in the simulated world: two world nodes, their database with its faults, and players with accounts. */
public final class StoreFeature implements SimulatedFeature
{
    private static final int FIRST_NODE_ID = 41;
    private static final int NODES = 2;
    private static final long MS = SimulatedWorld.MS;
    private static final long SETTLE_MAX_MS = 30_000;

    final List<SimulatedWorldNode> worldNodes = new ArrayList<>();
    final List<Leaderboard> leaderboards = new ArrayList<>();
    final List<Consumer<Stage>> tickActions = new ArrayList<>();
    final List<SimulatedGameNode> gameNodes = new ArrayList<>();
    /** The latest seat of each account. */
    final Map<Long, VaultSeat> seats = new HashMap<>();
    SimulatedWorld world;
    SimulatedStore store;
    LedgerGameType innerType;
    /** The chance of a write for each seat and tick. */
    int writePercent;
    /** Set before the world starts. */
    Outside outside = Outside.NONE;

    private final SimulatedBans bans = new SimulatedBans();
    private final List<AccountFacet> players = new ArrayList<>();
    private SimulatedStream stream;
    private SeededRandom random;
    private WorldFeatures latestWorld;
    private Outbox latestOutbox;
    private long epochMs;
    private int typesCreated;
    private boolean isHealed;

    @Override
    public List<String> invariantNames()
    {
        return List.of("EffectOnce", "OwnerOrder", "LedgerSumsToZero", "NoStaleSave", "SpoolsEmpty",
            "GapsAnnounced", "FeedComplete");
    }

    /** The world calls this once for each game node, in their order. */
    @Override
    public List<GameType> gameTypes()
    {
        return List.of(new VaultGame.Type(this, typesCreated++));
    }

    @Override
    public void join(final SimulatedWorld newWorld)
    {
        world = newWorld;
        random = world.splitRandom();
        store = new SimulatedStore(world);
        stream = new SimulatedStream(world, store);
        world.checker().add(stream);
        innerType = new LedgerGameType(VaultGame.NAME, VaultGame.Type.SEATS, false, world.counters(),
            world.arrivals());
        world.nodes().stream().filter(SimulatedGameNode.class::isInstance).map(SimulatedGameNode.class::cast)
            .forEach(gameNodes::add);
        for (int i = 0; i < NODES; i++)
        {
            final ServiceEnvironment environment =
                new ServiceEnvironment(FIRST_NODE_ID + i, this::nowMs, new Random(FIRST_NODE_ID + i), outside,
                Runnable::run);
            worldNodes.add(new SimulatedWorldNode(FIRST_NODE_ID + i, world.context(), world.splitRandom(),
                (outbox) -> started(outbox, new WorldFeatures(outbox, store, new SimulatedLogins(outbox, bans),
                    stream.newPublisher(outbox), environment, (warning) -> {}))));
        }
        worldNodes.forEach(world::add);
        world.players().addFacet((player) ->
        {
            players.add(new AccountFacet(player, world.players()));
            return players.get(player.index());
        });
    }

    /** Gives the services the masters' time of day instead of the virtual time, for deadlines that a master checks. */
    public void useWallClock()
    {
        epochMs = SimulatedCluster.EPOCH_MS;
    }

    private long nowMs()
    {
        return epochMs + world.nowMs();
    }

    @Override
    public void start()
    {
        writePercent = 5 + random.below(25);
        store.faultsPerMille = random.below(30);
        worldNodes.forEach((node) -> node.packetFaults(random.below(30)));
        later(this::injectFault);
    }

    private void injectFault()
    {
        if (isHealed)
        {
            return;
        }
        switch (random.below(4))
        {
            case 0 -> restart(worldNodes.get(random.below(NODES)));
            case 1 -> restart(gameNodes.get(random.below(gameNodes.size())));
            case 2 ->
            {
                store.rows.setAway(true);
                later(() -> store.rows.setAway(false));
            }
            default ->
            {
                final long owner = players.get(random.below(players.size())).accountId;
                store.rows.setRejected(owner, true);
                later(() ->
                {
                    store.rows.setRejected(owner, false);
                    retryParked();
                });
            }
        }
        later(this::injectFault);
    }

    private static void restart(final SimulatedNode node)
    {
        node.kill();
        node.restartLater(0);
    }

    private void later(final Runnable step)
    {
        world.schedule().schedule(random.between(100 * MS, 5_000 * MS), step);
    }

    /** Acts as an operator. */
    void retryParked()
    {
        gameNodes.stream().map(SimulatedGameNode::spool).filter(Objects::nonNull)
            .forEach((spool) -> spool.parked().forEach((parked) -> spool.retry(parked.owner())));
    }

    @Override
    public void heal()
    {
        isHealed = true;
        writePercent = 0;
        innerType.stopFaults();
        store.faultsPerMille = 0;
        store.rows.setAway(false);
        players.forEach((player) -> store.rows.setRejected(player.accountId, false));
        worldNodes.forEach((node) -> node.packetFaults(0));
    }

    @Override
    public void settle()
    {
        world.await("SpoolsEmpty", SETTLE_MAX_MS, () ->
        {
            retryParked();
            return gameNodes.stream().allMatch(SimulatedGameNode::isSpoolEmpty);
        }, "a spool still has writes, " + SETTLE_MAX_MS + " ms after the last fault");
        store.effectOnce.checkComplete();
        stream.settle(SETTLE_MAX_MS);
    }

    private WorldFeatures started(final Outbox outbox, final WorldFeatures features)
    {
        latestOutbox = outbox;
        latestWorld = features;
        return features;
    }

    /** Returns the features of the world node that has started last. */
    public WorldFeatures latestWorld()
    {
        return latestWorld;
    }

    /** Sends a command through the world node that has started last. The command is lost if that node is down. */
    public void command(final Outbox.Encoding command)
    {
        latestOutbox.command(command);
    }

    public SimulatedBans bans()
    {
        return bans;
    }

    /** Makes the game of the accounts declare a leaderboard, and run an action in each tick. */
    public void addToGame(final Leaderboard board, final Consumer<Stage> tickAction)
    {
        leaderboards.add(board);
        tickActions.add(tickAction);
    }

    /** Makes the game of the accounts run an action in each tick. */
    public void addToGame(final Consumer<Stage> tickAction)
    {
        tickActions.add(tickAction);
    }

    /** Returns the rows of the database, for the invariants of other features. Their futures are complete at once. */
    public MemoryStore rows()
    {
        return store.rows;
    }

    /** Returns the account of a player, or 0 for a visitor. */
    public long accountOf(final SimulatedPlayer player)
    {
        return players.get(player.index()).accountId;
    }

    /** Adds a player for a script, and waits for its login. */
    AccountFacet login()
    {
        final AccountFacet account = players.get(world.players().add().index());
        world.await("Convergence", 10_000, account.player::isFree, "a player cannot log in");
        return account;
    }
}
