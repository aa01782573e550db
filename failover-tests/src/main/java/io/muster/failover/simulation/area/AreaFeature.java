package io.muster.failover.simulation.area;

import io.muster.codecs.DefineAreaEncoder;
import io.muster.codecs.GameTypes;
import io.muster.codecs.Keyword;
import io.muster.codecs.LayerPolicy;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.TravelEncoder;
import io.muster.failover.simulation.game.LedgerGameType;
import io.muster.failover.simulation.player.PlayerFacet;
import io.muster.failover.simulation.player.SimulatedPlayer;
import io.muster.failover.simulation.runtime.SeededRandom;
import io.muster.failover.simulation.scan.TableScan;
import io.muster.failover.simulation.world.SimulatedFeature;
import io.muster.failover.simulation.world.SimulatedWorld;
import io.muster.game.GameType;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.List;

/** Areas in the simulated world. Players enter them and travel, and their games send them on. */
public final class AreaFeature implements SimulatedFeature
{
    static final List<String> AREAS = List.of("north", "south", "east");

    private static final int LAYERS_MAX = 3;
    private static final int IDLE_MS = 1_500;
    private static final int CHOICES = 10;

    private final TransferKeepsUser invariant = new TransferKeepsUser();
    private final GateGame.Type game = new GateGame.Type();
    private SimulatedWorld world;

    @Override
    public List<String> invariantNames()
    {
        return List.of("TransferKeepsUser");
    }

    @Override
    public List<GameType> gameTypes()
    {
        return List.of(game);
    }

    @Override
    public void join(final SimulatedWorld newWorld)
    {
        world = newWorld;
        game.inner = new LedgerGameType(GateGame.NAME, GateGame.SEATS, false, world.counters(), world.arrivals());
        world.checker().add(invariant);
        world.players().addFacet(TravelFacet::new);
        // The way from an area into a room is a journey, which the model does not predict. TravelFeature has those.
        world.players().avoidRooms();
    }

    @Override
    public void start()
    {
        game.isRandom = true;
        defineAreas();
    }

    /** Defines the areas, and repeats that until the log has them. */
    public void defineAreas()
    {
        define(world, AREAS, GateGame.NAME, GateGame.SEATS, LAYERS_MAX);
    }

    /** Defines all areas of a world, with alternating policies, and repeats that until the log has them. */
    public static void define(
        final SimulatedWorld world, final List<String> names, final String game, final int seats, final int layersMax)
    {
        if (new TableScan(world.checker().model().engine(), "areas").ids().size() == names.size())
        {
            return;
        }

        for (int i = 0; i < names.size() && world.cluster().leader() != null; i++)
        {
            final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
            final DefineAreaEncoder area = new DefineAreaEncoder()
                .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder()).area(Keyword.of(names.get(i)))
                .putGameType(GameTypes.bytesOf(game), 0).capacity((short)seats)
                .reserve((short)(i % 2)).layersMax(layersMax).idleMs(IDLE_MS).policy(LayerPolicy.get((short)(i % 2)));
            area.attributesCount(0);
            world.cluster().leader().onIngress(new UnsafeBuffer(buffer.byteArray(), 0, area.limit()));
        }

        world.schedule().schedule(200 * SimulatedWorld.MS, () -> define(world, names, game, seats, layersMax));
    }

    @Override
    public void heal()
    {
        game.isRandom = false;
        game.inner.stopFaults();
    }

    @Override
    public void settle()
    {
        final TableScan transfers = new TableScan(world.checker().model().engine(), "transfers");
        world.await("TransferKeepsUser", 10_000, () -> transfers.ids().isEmpty(), "a transfer does not end");
    }

    /** Returns the number of transfers that have ended in another instance. */
    public int arrivals()
    {
        return invariant.arrivals;
    }

    /** Returns the number of transfers that have ended in the former instance. */
    public int returns()
    {
        return invariant.returns;
    }

    /** Lets a player enter an area, or without a name travel to an instance. */
    public static void travel(final SimulatedPlayer player, final String area, final long instanceId)
    {
        player.request((requestSeq) ->
        {
            final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
            final int length = new TravelEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                .requestSeq(requestSeq).area(area.isEmpty() ? Keyword.NONE : Keyword.of(area)).instanceId(instanceId)
                .putJoinData(new byte[0], 0, 0).limit();
            return new UnsafeBuffer(buffer.byteArray(), 0, length);
        });
    }

    private final class TravelFacet implements PlayerFacet
    {
        private final SimulatedPlayer player;

        private TravelFacet(final SimulatedPlayer player)
        {
            this.player = player;
        }

        @Override
        public void act(final SeededRandom random)
        {
            final List<SimulatedPlayer> all = world.players().players();
            final int choice = random.below(CHOICES);
            travel(player, choice == 0 ? "nowhere" : choice < 3 ? "" : AREAS.get(choice % AREAS.size()),
                all.get(random.below(all.size())).instanceId());
        }

        @Override
        public void onFrame(final int templateId, final DirectBuffer frame)
        {
            // Areas have no messages of their own.
        }
    }
}
