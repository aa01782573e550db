package io.muster.failover.simulation.travel;

import io.muster.failover.simulation.area.AreaFeature;
import io.muster.failover.simulation.area.TransferKeepsUser;
import io.muster.failover.simulation.game.LedgerGameType;
import io.muster.failover.simulation.match.MatchFeature;
import io.muster.failover.simulation.model.MasterModel;
import io.muster.failover.simulation.runtime.SeededRandom;
import io.muster.failover.simulation.scan.TableScan;
import io.muster.failover.simulation.store.StoreFeature;
import io.muster.failover.simulation.version.VersionFeature;
import io.muster.failover.simulation.world.SimulatedFeature;
import io.muster.failover.simulation.world.SimulatedWorld;
import io.muster.game.GameType;

import java.util.List;
import java.util.function.Supplier;

/** Towns and dungeons in the simulated world, between which groups travel. The world must have parties too. */
public final class TravelFeature implements SimulatedFeature
{
    /** The game of the towns, for a {@link VersionFeature}. */
    public static final String TOWN = TravelGame.TOWN;
    /** The game of the dungeons, for a {@link MatchFeature}. */
    public static final String DUNGEON = TravelGame.DUNGEON;
    /** The areas of the towns. Dungeons send their players to the first. */
    public static final List<String> AREAS = List.of("town", "camp");

    private static final int LAYERS_MAX = 8;
    private static final int DEPLOY_MS_MAX = 4_000;
    private static final int OWN_GRACE_ONE_IN = 3;
    private static final int OWN_GRACE_SECONDS = 2;
    private static final int SETTLE_MS = 20_000;

    public final TravelRules rules = new TravelRules();

    final GroupTravelsWhole invariant = new GroupTravelsWhole();
    SeededRandom random;
    int graceSeconds;

    private final boolean usesStore;
    private LedgerGameType town;
    private LedgerGameType dungeon;
    private SimulatedWorld world;

    /** @param usesStore true if the games load documents, which needs a {@link StoreFeature}. */
    public TravelFeature(final boolean usesStore)
    {
        this.usesStore = usesStore;
    }

    @Override
    public List<String> invariantNames()
    {
        return List.of("GroupTravelsWhole", "TransferKeepsUser");
    }

    @Override
    public List<GameType> gameTypes()
    {
        return List.of(typeOf(TOWN, () -> town), typeOf(DUNGEON, () -> dungeon));
    }

    private GameType typeOf(final String name, final Supplier<LedgerGameType> inner)
    {
        return new TravelGame.Type(name, inner, this);
    }

    /** Returns a feature that deploys new versions of the town. */
    public VersionFeature versions()
    {
        return new VersionFeature(TOWN, TravelGame.TOWN_SEATS, (inner) -> typeOf(TOWN, () -> inner), DEPLOY_MS_MAX);
    }

    @Override
    public void join(final SimulatedWorld newWorld)
    {
        world = newWorld;
        random = world.splitRandom();
        town = new LedgerGameType(TOWN, TravelGame.TOWN_SEATS, false, world.counters(), world.arrivals());
        dungeon = new LedgerGameType(DUNGEON, TravelGame.DUNGEON_SEATS, false, world.counters(), world.arrivals());
        world.checker().model().followSeats();
        world.checker().add(invariant);
        world.checker().add(new TransferKeepsUser());
        world.players().addFacet((player) -> new TravellerFacet(player, this));
    }

    @Override
    public void start()
    {
        rules.isRandom = true;
        rules.dungeonTicks = 5 + random.below(20);
        graceSeconds = rules.dungeonTicks % OWN_GRACE_ONE_IN == 0 ? OWN_GRACE_SECONDS : 0;
        defineAreas();
    }

    /** Defines the areas, and repeats that until the log has them. */
    public void defineAreas()
    {
        AreaFeature.define(world, AREAS, TOWN, TravelGame.TOWN_SEATS, LAYERS_MAX);
    }

    @Override
    public void heal()
    {
        rules.isRandom = false;
        town.stopFaults();
        dungeon.stopFaults();
    }

    /** Every transfer ends, also for the game that has asked. The check of convergence then finds a leaked seat. */
    @Override
    public void settle()
    {
        final MasterModel model = world.checker().model();
        final TableScan transfers = new TableScan(model.engine(), "transfers");
        final TableScan travellers = new TableScan(model.engine(), "travellers");
        final TableScan layers = new TableScan(model.engine(), "layers");
        world.await("GroupTravelsWhole", SETTLE_MS, () -> transfers.ids().isEmpty() && travellers.ids().isEmpty(),
            "a transfer does not end");
        world.await("GroupTravelsWhole", SETTLE_MS, () -> model.instances().stream().allMatch((instance) ->
            instance.seatsTaken() > 0 || layers.get(instance.id(), "id") != 0), "an empty instance stays");

        // Only the games that still run report again.
        final long endMs = world.nowMs() + SETTLE_MS;
        do
        {
            GroupTravelsWhole.check(world.nowMs() < endMs, "games wait for the transfers of " + rules.awaited.values());
            rules.awaited.clear();
            world.run(500);
        }
        while (!rules.awaited.values().stream().allMatch(List::isEmpty));
    }

    /** True if the games load documents. */
    public boolean usesStore()
    {
        return usesStore;
    }

    /** Returns the number of groups of two or more that have got their seats. */
    public int groupsArrived()
    {
        return invariant.groupsArrived;
    }

    /** Returns the number of members that have left their game with a group, and have returned to it. */
    public int membersReturned()
    {
        return invariant.membersReturned;
    }

    @Override
    public String toString()
    {
        return groupsArrived() + " groups have arrived, and " + membersReturned() + " members have returned";
    }
}
