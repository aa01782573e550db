package io.muster.master.engine.version;

import io.muster.codecs.AnnounceTypesDecoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.DescribeVersionDecoder;
import io.muster.codecs.GameTypes;
import io.muster.codecs.NodeKind;
import io.muster.codecs.ReportFitDecoder;
import io.muster.codecs.ReportSupplyDecoder;
import io.muster.codecs.TypesAnnouncedEncoder;
import io.muster.codecs.VersionLoadedDecoder;
import io.muster.codecs.VersionState;
import io.muster.master.engine.command.Samples;
import io.muster.master.engine.directory.ClientTypes;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.InstanceDirectory;
import io.muster.master.engine.directory.InstanceVersions;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.VersionDirectory;
import io.muster.master.engine.event.Events;
import io.muster.master.engine.event.PlayerMessages;
import io.muster.master.engine.feature.Feature;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.table.ResultColumn;

import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;

import static io.muster.master.engine.slab.Slab.NONE;

/** The master's part of the versions of games. */
public final class Versions implements Feature
{
    private final TypesAnnouncedEncoder announced = new TypesAnnouncedEncoder();
    private final Directories directories;
    private final VersionDirectory versions;
    private final InstanceDirectory instances;
    private final ClientTypes clientTypes;
    private final PlayerMessages players;
    private final Definitions definitions;
    private final VersionStates states;
    private final Deployments deployments;
    private final NodeReports reports;

    /** @param isLayer true for an instance that is the layer of an area. */
    public Versions(
        final Directories directories,
        final Events events,
        final Samples samples,
        final IntPredicate isLayer,
        final LogClock clock,
        final Definitions definitions)
    {
        this.directories = directories;
        versions = directories.versions();
        instances = directories.instances();
        clientTypes = directories.clientTypes();
        players = events.players();
        this.definitions = definitions;
        states = new VersionStates(directories, events.outboxes(), clock);
        deployments = new Deployments(directories, states, definitions, samples);
        reports = new NodeReports(directories, states, isLayer);
        show("instances", states::instancesOf);
        show("players", this::playersOf);
        show("nodes", this::nodesOf);
        show("loading-node", deployments::firstWithout);
    }

    private void show(final String name, final IntUnaryOperator number)
    {
        versions.table.show(ResultColumn.number(name, Integer.BYTES, (version, nowMs) -> number.applyAsInt(version)));
    }

    private int playersOf(final int version)
    {
        final InstanceVersions pins = instances.versions();
        int count = 0;
        for (int game = versions.firstGame(version); game != NONE; game = versions.nextGame(game))
        {
            for (int instance = pins.firstOf(game); instance != NONE; instance = pins.nextOf(instance))
            {
                count += instances.seatsTakenCount(instance);
            }
        }
        return count;
    }

    private int nodesOf(final int version)
    {
        int count = 0;
        for (Node node = directories.nodes().first(); node != null; node = directories.nodes().next(node))
        {
            count += directories.nodeVersions().hasLoaded(node, version) ? 1 : 0;
        }
        return count;
    }

    /** Returns the part that applies the commands of operators. */
    public Deployments deployments()
    {
        return deployments;
    }

    public void on(final Node from, final DescribeVersionDecoder command)
    {
        reports.on(from, command);
    }

    public void on(final Node from, final VersionLoadedDecoder command)
    {
        reports.on(from, command);
    }

    public void on(final Node from, final ReportSupplyDecoder command)
    {
        directories.supplies().on(from, command);
    }

    public void on(final ReportFitDecoder command)
    {
        clientTypes.addFit(command.clientTypes(), command.gameTypes());
    }

    public void on(final int user, final AnnounceTypesDecoder request)
    {
        final int typeIndex = request.offset() + AnnounceTypesDecoder.gameTypeEncodingOffset();
        final long head = GameTypes.head(request.buffer(), typeIndex);
        final long tail = GameTypes.tail(request.buffer(), typeIndex);
        clientTypes.announce(user, directories.users().id(user), head, tail, request.types());

        final int type = directories.gameTypes().numberOf(head, tail);
        final long types = clientTypes.of(user, type);
        final long instanceId = directories.users().instanceId(user);
        final int seat = instanceId == 0 ? NONE : instances.byId(instanceId);
        announced.wrapAndApplyHeader(players.buffer(), 0, players.header())
            .version(versions.nameOf(clientTypes.liveGameFor(types, type)))
            .seatVersion(seat != NONE && instances.type(seat) == type ? instances.versions().nameOf(seat) : 0)
            .isFitting(clientTypes.areOutdated(types, type) ? BooleanType.FALSE : BooleanType.TRUE);
        players.reply(user, TypesAnnouncedEncoder.requestSeqEncodingOffset(),
            TypesAnnouncedEncoder.eventSeqEncodingOffset(), announced.limit());
    }

    /** Counts the crash, and ends a trial that has reached its limit of crashes. */
    @Override
    public void onInstanceCrashed(final int instance)
    {
        if (instances.versions().markCrashed(instance))
        {
            final int version = versions.versionOf(instances.versions().gameOf(instance));
            final long crashes = Math.min(Integer.MAX_VALUE, versions.get(version, VersionDirectory.CRASHES) + 1);
            versions.table.put(version, VersionDirectory.CRASHES, crashes);
            if (versions.state(version) == VersionState.TRIAL &&
                crashes >= versions.get(version, VersionDirectory.CRASHES_MAX))
            {
                deployments.withdraw(version);
            }
        }
    }

    /**
     * True if a game node may declare a collection or a leaderboard. Each start of a node repeats the declarations of
     * its own jars, which must not undo those of the current version.
     */
    public boolean mayDeclare(final Node from, final int templateId, final long name)
    {
        return from.kind() != NodeKind.GAME ||
            !definitions.declares(versions.in(VersionState.CURRENT), templateId, name);
    }

    @Override
    public void tick()
    {
        states.prune();
    }

    @Override
    public void onNodeRegistered(final Node node)
    {
        for (int version = versions.next(0); version != NONE; version = versions.next(version + 1))
        {
            states.list(node, version, versions.state(version));
        }
    }

    @Override
    public void onNodeLost(final Node node)
    {
        if (node.kind() == NodeKind.GAME)
        {
            reports.onNodeLost(node);
            directories.nodeVersions().remove(node);
            directories.supplies().remove(node);
            states.updateLive();
        }
    }

    @Override
    public void onUserRemoved(final int user)
    {
        clientTypes.forget(user);
    }
}
