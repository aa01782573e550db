package io.muster.failover.simulation.version;

import io.muster.codecs.ChangeVersionEncoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.VersionAction;
import io.muster.codecs.VersionState;
import io.muster.failover.simulation.game.LedgerGameType;
import io.muster.failover.simulation.node.SimulatedGameNode;
import io.muster.failover.simulation.runtime.SeededRandom;
import io.muster.failover.simulation.scan.TableScan;
import io.muster.failover.simulation.world.SimulatedFeature;
import io.muster.failover.simulation.world.SimulatedWorld;
import io.muster.game.GameType;
import io.muster.game.version.LoadedVersion;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** An operator deploys versions of a game, tries some on a share of the instances, and rolls some back. */
public final class VersionFeature implements SimulatedFeature
{
    private static final String GAME = "arena";
    private static final int SEATS = 4;
    private static final int STEP_MS_MAX = 600;
    private static final int DEPLOY_MS_MAX = 10_000;
    private static final int CHOICES = 4;

    private final InstanceKeepsItsVersion invariant = new InstanceKeepsItsVersion();
    private final Map<Long, LedgerGameType> types = new LinkedHashMap<>();
    private final String game;
    private final int seats;
    private final Function<LedgerGameType, GameType> outerType;
    private final int stepMsMax;
    private SimulatedWorld world;
    private SeededRandom random;
    private TableScan versions;
    private boolean isHealed;

    /** Deploys the arena. */
    public VersionFeature()
    {
        this(GAME, SEATS, (type) -> type, STEP_MS_MAX);
    }

    /**
     * @param outerType returns the game of a version, which has the given game inside it.
     * @param stepMsMax the longest time between two commands of the operator.
     */
    public VersionFeature(
        final String game, final int seats, final Function<LedgerGameType, GameType> outerType, final int stepMsMax)
    {
        this.game = game;
        this.seats = seats;
        this.outerType = outerType;
        this.stepMsMax = stepMsMax;
    }

    @Override
    public List<String> invariantNames()
    {
        return List.of("InstanceKeepsItsVersion");
    }

    @Override
    public void join(final SimulatedWorld newWorld)
    {
        world = newWorld;
        random = world.splitRandom();
        world.checker().add(invariant);
        name(world.gameTypes().get(0), Keyword.NONE);
        world.nodes().stream().filter(SimulatedGameNode.class::isInstance).forEach((node) ->
            ((SimulatedGameNode)node).loadVersions(this::load));
    }

    private LoadedVersion load(final long name)
    {
        return new LoadedVersion(name, name, List.of(outerType.apply(types.get(name))));
    }

    @Override
    public void start()
    {
        act();
    }

    private void act()
    {
        final long staged = in(VersionState.STAGED);
        final long newest = in(VersionState.TRIAL) != Keyword.NONE ? in(VersionState.TRIAL) : in(VersionState.CURRENT);
        final int choice = random.below(CHOICES);
        if (staged != Keyword.NONE)
        {
            send(staged, VersionAction.SWITCH, choice == 0 ? 50 : 100);
        }
        else if (choice == 0 && newest != Keyword.NONE)
        {
            send(newest, VersionAction.WITHDRAW, 0);
        }
        else
        {
            stage();
        }
        if (!isHealed)
        {
            world.schedule().schedule(random.below(stepMsMax) * SimulatedWorld.MS, this::act);
        }
    }

    /** Makes a new version current, for a script. */
    public void deploy()
    {
        final long name = Keyword.of("v" + types.size());
        stage();
        world.await("Scenario", DEPLOY_MS_MAX, () ->
        {
            send(name, VersionAction.SWITCH, 100);
            return in(VersionState.CURRENT) == name;
        }, "the version does not become current");
    }

    /** Any command may be lost. */
    private void stage()
    {
        final long name = Keyword.of("v" + types.size());
        final LedgerGameType type = new LedgerGameType(game, seats, true, world.counters(), world.arrivals());
        name(type, name);
        types.put(name, type);
        if (isHealed)
        {
            type.stopFaults();
        }
        send(name, VersionAction.STAGE, 0);
    }

    private void name(final LedgerGameType type, final long name)
    {
        type.setVersion(name, (writer) -> invariant.onRestore(writer, name, in(VersionState.CURRENT)));
    }

    private void send(final long name, final VersionAction action, final int share)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final int length = new ChangeVersionEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .version(name).action(action).share((short)share).crashesMax(1).replaced(in(VersionState.CURRENT))
            .putPart(new byte[0], 0, 0).limit();
        if (world.cluster().leader() != null)
        {
            world.cluster().leader().onIngress(new UnsafeBuffer(buffer.byteArray(), 0, length));
        }
    }

    /** Returns the name of a version in a state, or 0. */
    private long in(final VersionState state)
    {
        versions = versions == null ? new TableScan(world.checker().model().engine(), "versions") : versions;
        return versions.rows("state", "version").stream().filter((row) -> row.get(0) == state.value())
            .mapToLong((row) -> row.get(1)).findFirst().orElse(Keyword.NONE);
    }

    @Override
    public void heal()
    {
        isHealed = true;
        types.values().forEach(LedgerGameType::stopFaults);
    }

    /** Returns the number of standbys and resumed games that have begun after their version was replaced. */
    public int copiesOfOldVersions()
    {
        return invariant.copiesOfOldVersions;
    }
}
