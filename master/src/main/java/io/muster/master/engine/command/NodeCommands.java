package io.muster.master.engine.command;

import io.muster.codecs.ChangeCapacityDecoder;
import io.muster.codecs.GameTypes;
import io.muster.codecs.NodeKind;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RegisterNodeDecoder;
import io.muster.codecs.ReportDrainDecoder;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.GameOffer;
import io.muster.master.engine.directory.GameTypeDirectory;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.NodeDirectory;
import io.muster.master.engine.directory.Registration;
import io.muster.master.engine.directory.RolePart;
import io.muster.master.engine.directory.RolePart.SessionPart;
import io.muster.master.engine.event.Events;
import io.muster.master.engine.event.NodeEvents;
import io.muster.master.engine.event.OutboxWriter;
import io.muster.master.engine.feature.Features;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.operation.NodeDrains;
import io.muster.master.engine.role.NodeRoles;
import io.muster.master.engine.settings.ClusterSettings;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.List;

/** Registers nodes and declares them down, together with the users or instances that they carry. */
public final class NodeCommands
{
    private final NodeDirectory nodes;
    private final NodeRoles roles;
    private final GameTypeDirectory gameTypes;
    private final NodeEvents nodeEvents;
    private final OutboxWriter outboxes;
    private final Features features;
    private final LogClock clock;
    private final ClusterSettings settings;
    private final UnsafeBuffer build = new UnsafeBuffer(new byte[RegisterNodeDecoder.buildLength()]);
    private final NodeDrains drains;
    private int featureLevel;
    private long savedIncarnation;
    private long savedCommandSeq = Long.MAX_VALUE;

    public NodeCommands(
        final Directories directories,
        final NodeRoles roles,
        final Events events,
        final NodeDrains drains,
        final Features features,
        final LogClock clock)
    {
        this.drains = drains;
        settings = directories.settings();
        nodes = directories.nodes();
        gameTypes = directories.gameTypes();
        this.roles = roles;
        nodeEvents = events.nodes();
        outboxes = events.outboxes();
        this.features = features;
        this.clock = clock;
    }

    /** Reads a registration. @return null if a field is out of range. No other command creates objects. */
    public Registration registrationOf(final RegisterNodeDecoder command)
    {
        readBuild(command);
        savedIncarnation = command.kind() == NodeKind.GAME ? command.savedIncarnation() : 0;
        final NodeKind kind = command.kind();
        final int capacity = command.capacity();
        final int tcpPort = command.tcpPort();
        final int webSocketPort = command.webSocketPort();
        final List<GameOffer> games = gamesOf(command.gameTypes());
        final String eventEndpoint = command.eventEndpoint();
        final String playEndpoint = command.playEndpoint();
        final RolePart role = RolePart.of(
            kind, new SessionPart(tcpPort, webSocketPort, command.playerHost(), command.webSocketUrl()), games);

        final Registration registration = new Registration(capacity, eventEndpoint, playEndpoint, role);
        return role != null && settings.level().has(kind) && roles.areWellFormed(registration) ? registration : null;
    }

    private void readBuild(final RegisterNodeDecoder command)
    {
        featureLevel = command.featureLevel() == RegisterNodeDecoder.featureLevelNullValue() ? 0 :
            command.featureLevel();
        build.setMemory(0, build.capacity(), (byte)0);
        command.getBuild(build.byteArray(), 0);
    }

    /** True if the build of the registration that was read last supports the feature level of the cluster. */
    public boolean isBuildSupported()
    {
        return settings.level().isSupportedBy(featureLevel);
    }

    /** Reads at most one game more than the limit, which is enough to detect an excess. */
    private static List<GameOffer> gamesOf(final RegisterNodeDecoder.GameTypesDecoder group)
    {
        final List<GameOffer> games = new ArrayList<>();
        while (group.hasNext())
        {
            group.next();
            if (games.size() <= Registration.GAMES_MAX)
            {
                final byte[] gameType = new byte[GameTypes.LENGTH];
                group.getGameType(gameType, 0);
                final int startTimeoutMs = group.startTimeoutMs();
                final boolean hasTimeout =
                    startTimeoutMs != RegisterNodeDecoder.GameTypesDecoder.startTimeoutMsNullValue();
                games.add(GameOffer.of(
                    gameType, group.seatsMin(), group.seatsMax(), hasTimeout ? startTimeoutMs : 0));
            }
        }
        return List.copyOf(games);
    }

    /** Registers a node, after the cleanup of its earlier incarnation. */
    public Node register(final Node known, final int nodeId, final long incarnation, final Registration registration)
    {
        gameTypes.open(registration.role().games());
        final Node node = known == null ? nodes.open(nodeId, incarnation, registration, clock.nowMs()) : known;
        if (known != null)
        {
            final boolean isResuming = known.mayResume(savedIncarnation);
            savedCommandSeq =
                isResuming && savedIncarnation == known.incarnation() ? known.commandSeq() : Long.MAX_VALUE;
            if (known.isUp())
            {
                goDown(known, isResuming);
            }
            known.setSavedIncarnation(isResuming ? savedIncarnation : 0);
            drains.onRegister(known, incarnation);
            nodes.reopen(known, incarnation, registration, clock.nowMs());
        }
        node.setBuild(featureLevel, build, build.capacity());
        return node;
    }

    /** Confirms a registration, and exchanges NodeUp between the node and those that need each other. */
    public void announce(final Node node)
    {
        nodeEvents.nodeRegistered(node, settings);
        for (Node other = nodes.first(); other != null; other = nodes.next(other))
        {
            if (other.isUp() && roles.isNotifiedOf(node, other))
            {
                nodeEvents.nodeUp(node, other);
            }
            if (other.isUp() && roles.isNotifiedOf(other, node))
            {
                nodeEvents.nodeUp(other, node);
            }
        }
        drains.onRegistered(node);
        features.onNodeRegistered(node);
    }

    /** Returns, once after a registration, the last applied command of the incarnation whose games the node has. */
    public long takeSavedCommandSeq()
    {
        final long commandSeq = savedCommandSeq;
        savedCommandSeq = Long.MAX_VALUE;
        return commandSeq;
    }

    /** Changes how many instances a game node accepts. */
    public void on(final Node from, final ChangeCapacityDecoder command)
    {
        from.changeCapacity(Math.max(0, command.capacity()));
    }

    /** Handles the report of a draining node. One from before the drain has no meaning. */
    public void on(final Node from, final ReportDrainDecoder command)
    {
        if (from.isDraining())
        {
            from.setDrainLeft(Math.max(0, command.left()));
        }
    }

    /** Declares a node down and sends it the reason. The node then registers again. */
    public void declareDown(final Node node, final RefusalCode code)
    {
        if (code == RefusalCode.NODE_STOPPED)
        {
            drains.onStop(node);
        }
        goDown(node, false);
        nodeEvents.nodeDown(node, code);
    }

    private void goDown(final Node node, final boolean keepsInstances)
    {
        nodes.takeDown(node);
        node.setLastContact(clock.nowMs());
        if (!keepsInstances)
        {
            roles.of(node.kind()).onNodeLost(node);
        }
        features.onNodeLost(node);

        for (Node other = nodes.first(); other != null; other = nodes.next(other))
        {
            if (other.isUp() && roles.isNotifiedOf(other, node))
            {
                nodeEvents.nodeGone(other, node);
            }
        }
    }

    /** Declares down all nodes whose outboxes are full. The resulting events may fill further outboxes. */
    public void declareOverflowedDown()
    {
        while (outboxes.takeOverflow())
        {
            for (Node node = nodes.first(); node != null; node = nodes.next(node))
            {
                if (node.isUp() && node.isOverflowed())
                {
                    declareDown(node, RefusalCode.OUTBOX_FULL);
                }
            }
        }
    }
}
