package io.muster.session.region;

import io.muster.codecs.BooleanType;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.NodeKind;
import io.muster.codecs.NodeLocatedDecoder;
import io.muster.codecs.NodeSuspendedDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RegionProbedDecoder;
import io.muster.codecs.SeatReason;
import io.muster.codecs.SetRegionEncoder;
import io.muster.node.link.MasterLink;
import io.muster.session.backend.Backend;
import io.muster.session.backend.CommandPublisher;
import io.muster.session.feature.Feature;
import io.muster.session.player.Player;
import io.muster.session.player.Seat;
import io.muster.session.player.SessionNodeList;
import org.agrona.collections.IntArrayList;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Reports the region of this node and its neighbours, and notices when the region is cut off.
 * <p>
 * The region is <em>cut off</em> while neither the masters nor the game nodes beside them reply. Silent masters
 * alone are an election or an outage, through which requests wait. The order of the neighbours changes when they fall
 * silent, so a command then waits for the masters also on an idle node. Players with a game in the region play on,
 * until the master must have given up their seats. All other players soon lose their connections, so that they go to
 * another region.
 */
public final class OwnRegion implements Feature
{
    /** Further nodes are left out of SetRegion, so that it fits into a command. */
    private static final int NEXT_MAX = 200;
    /** Players without a game in the region wait so long for the end of a cut. */
    private static final long LEAVE_NS = TimeUnit.SECONDS.toNanos(4);

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final SetRegionEncoder setRegion = new SetRegionEncoder();
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[MasterLink.COMMAND_BYTES_MAX]);
    private final IntArrayList replying = new IntArrayList();
    private final IntArrayList reported = new IntArrayList();
    private final String name;
    private final NanoClock clock;
    private final Backend backend;
    private final CommandPublisher commands;
    private final SessionNodeList sessionNodes;
    private final BiConsumer<Player, RefusalCode> close;
    private final FarNodes farNodes;
    private Consumer<String> log = (sentence) -> {};
    private boolean isOn;
    private boolean isReported;
    private boolean isBack;
    private boolean isCut;
    /** The time at which the present cut was noticed. The other regions may have been silent for much longer. */
    private long cutNs;
    private long probeNs;
    private long keptNs = Long.MAX_VALUE;

    /** @param name empty for a node without a region. */
    public OwnRegion(
        final String name,
        final NanoClock clock,
        final Backend backend,
        final CommandPublisher commands,
        final SessionNodeList sessionNodes,
        final BiConsumer<Player, RefusalCode> close)
    {
        this.name = name;
        this.clock = clock;
        this.backend = backend;
        this.commands = commands;
        this.sessionNodes = sessionNodes;
        this.close = close;
        farNodes = new FarNodes(backend, sessionNodes.ownNodeId());
        probeNs = clock.nanoTime();
    }

    /** Sets the receiver of a sentence at the beginning and the end of each cut. To be called before the start. */
    public void logTo(final Consumer<String> newLog)
    {
        log = newLog;
    }

    /** The region precedes the users of this incarnation, so that their first instances start here. */
    @Override
    public void onRegistered()
    {
        isOn = !name.isEmpty();
        isReported = false;
        isBack = false;
        farNodes.clear();
        report();
    }

    /** A node counts as far until the master names its region. */
    public void onNodeUp(final int nodeId, final NodeKind kind)
    {
        if (kind == NodeKind.GAME && !name.isEmpty())
        {
            farNodes.add(nodeId, clock.nanoTime());
        }
    }

    public void on(final NodeLocatedDecoder event)
    {
        final String region = event.region();
        keptNs = TimeUnit.MILLISECONDS.toNanos(event.keptMs());
        if (event.kind() == NodeKind.SESSION)
        {
            sessionNodes.setRegion(event.nodeId(), region);
        }
        else if (region.equals(name))
        {
            farNodes.remove(event.nodeId());
        }
        else
        {
            reported.clear(); // The master has skipped this node in an earlier report.
        }
    }

    /** The master ends the suspension of this node only after all commands from the time of the cut. */
    public void on(final NodeSuspendedDecoder event)
    {
        final boolean isSuspended = event.isSuspended() == BooleanType.TRUE;
        if (event.nodeId() != sessionNodes.ownNodeId())
        {
            sessionNodes.setSuspended(event.nodeId(), isSuspended);
        }
        else if (isSuspended)
        {
            isBack = true;
            isReported = false;
            report();
        }
    }

    public void on(final RegionProbedDecoder packet)
    {
        farNodes.on(packet, clock.nanoTime());
    }

    @Override
    public void onNodeGone(final int nodeId)
    {
        farNodes.remove(nodeId);
    }

    public boolean isCut()
    {
        return isCut;
    }

    /** True for a game node of another region that does not reply. */
    public boolean isSilent(final int gameNodeId)
    {
        return isOn && farNodes.isSilent(gameNodeId, clock.nanoTime());
    }

    @Override
    public void sweep(final long nowNs)
    {
        if (isOn && nowNs - probeNs >= 0)
        {
            probeNs = nowNs + FarNodes.PROBE_INTERVAL_NS;
            farNodes.probe(nowNs, replying);
            isReported &= replying.equals(reported);
            report();
        }
        if (isCut != (isOn && backend.isMasterLate(nowNs) && farNodes.isHomeSilent(nowNs)))
        {
            isCut = !isCut;
            log.accept("the region " + name + (isCut ?
                " is cut off from the masters; its games play on, and other players go to the next region" :
                " was cut off for " + TimeUnit.NANOSECONDS.toSeconds(nowNs - cutNs + FarNodes.SILENT_NS) +
                " s, and is back"));
            cutNs = nowNs;
        }
    }

    @Override
    public void sweep(final Player player, final long nowNs)
    {
        if (isCut && nowNs - cutNs >= (playsHere(player, nowNs) ? keptNs - FarNodes.SILENT_NS : LEAVE_NS))
        {
            close.accept(player, RefusalCode.REGION_CUT);
        }
    }

    /**
     * A player between two seats would find both of them behind the cut. A connection without a user may be a client
     * that measures the regions, and ends at its login.
     */
    private boolean playsHere(final Player player, final long nowNs)
    {
        final Seat seat = player.seat;
        final boolean hasGame = seat.isTaken() || seat.closedReason == SeatReason.TRANSFERRED;
        return player.userId() == 0 || hasGame && !farNodes.isSilent(seat.gameNodeId, nowNs);
    }

    private void report()
    {
        if (isOn && !isReported && commands.isRegistered() && commands.hasRoom())
        {
            final SetRegionEncoder.NextRegionsEncoder next = setRegion.wrapAndApplyHeader(buffer, 0, header)
                .isBack(isBack ? BooleanType.TRUE : BooleanType.FALSE)
                .nextRegionsCount(Math.min(NEXT_MAX, replying.size()));
            for (int i = 0; i < Math.min(NEXT_MAX, replying.size()); i++)
            {
                next.next().nodeId(replying.getInt(i));
            }
            commands.send(buffer, setRegion.region(name).limit());
            reported.clear();
            reported.addAll(replying);
            isReported = true;
            isBack = false;
        }
    }
}
