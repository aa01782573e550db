package io.muster.master.engine.seat;

import io.muster.codecs.AttributeKind;
import io.muster.codecs.CreateDecoder;
import io.muster.codecs.GameTypes;
import io.muster.codecs.JoinDecoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.LeaveDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatReason;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.InstanceDirectory;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.NodeDirectory;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.event.Events;
import io.muster.master.engine.event.GameEvents;
import io.muster.master.engine.event.PlayerMessages;
import io.muster.master.engine.event.UserEvents;
import io.muster.master.engine.log.LogClock;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Handles the requests of players for seats. The reply to a Create or Join waits for the game. Meanwhile further
 * requests for seats are refused, and all other requests get their replies at once.
 */
public final class SeatRequests
{
    private final UnsafeBuffer joinData = new UnsafeBuffer(0, 0);
    private final UnsafeBuffer noTicket = new UnsafeBuffer(new byte[0]);
    private final UserDirectory users;
    private final InstanceDirectory instances;
    private final NodeDirectory nodes;
    private final Placement placement;
    private final CreateRate rate;
    private final SeatAssigner seats;
    private final PlayerMessages players;
    private final UserEvents userEvents;
    private final GameEvents gameEvents;
    private final LogClock clock;

    public SeatRequests(
        final Directories directories,
        final Events events,
        final Placement placement,
        final SeatAssigner seats,
        final LogClock clock)
    {
        users = directories.users();
        instances = directories.instances();
        nodes = directories.nodes();
        this.placement = placement;
        rate = new CreateRate(directories);
        this.seats = seats;
        players = events.players();
        userEvents = events.users();
        gameEvents = events.games();
        this.clock = clock;
    }

    public void on(final int user, final CreateDecoder request)
    {
        final int typeIndex = request.offset() + CreateDecoder.gameTypeEncodingOffset();
        RefusalCode refusal = refusalOfSeat(user);
        refusal = refusal != RefusalCode.NONE ? refusal : refusalOf(request.attributes());
        refusal = refusal != RefusalCode.NONE || rate.mayCreate(user, clock.nowMs()) ? refusal :
            RefusalCode.RATE_LIMITED;
        refusal = refusal != RefusalCode.NONE ? refusal : placement.find(
            GameTypes.head(request.buffer(), typeIndex), GameTypes.tail(request.buffer(), typeIndex),
            request.seatsMax());
        if (refusal != RefusalCode.NONE)
        {
            players.refuse(user, refusal);
            return;
        }

        rate.count(user, clock.nowMs());
        final int instance = open();
        gameEvents.startInstance(instance, seedOf(instances.id(instance), clock.timestampMs()), request.sbeRewind());
        request.wrapJoinData(joinData);
        offer(user, instance);
    }

    private static RefusalCode refusalOf(final CreateDecoder.AttributesDecoder attributes)
    {
        RefusalCode refusal = RefusalCode.NONE;
        while (attributes.hasNext())
        {
            attributes.next();
            final boolean isWord = attributes.kindRaw() == AttributeKind.KEYWORD.value();
            if (!isWord && attributes.kindRaw() != AttributeKind.INTEGER.value())
            {
                refusal = RefusalCode.FRAME_MALFORMED;
            }
            else if (!Keyword.isKeyword(attributes.name()) || isWord && !Keyword.isKeyword(attributes.value()))
            {
                refusal = RefusalCode.KEYWORD_MALFORMED;
            }
        }
        return refusal;
    }

    private int open()
    {
        return instances.open(placement.node(), placement.type(), placement.seats(), clock.nowMs());
    }

    /** Returns a pseudorandom seed that is equal on all replicas. */
    private static long seedOf(final long instanceId, final long timestampMs)
    {
        final long mixed = (instanceId * 0x9E37_79B9_7F4A_7C15L ^ timestampMs) * 0xBF58_476D_1CE4_E5B9L;
        final long remixed = (mixed ^ mixed >>> 29) * 0x94D0_49BB_1331_11EBL;
        return remixed ^ remixed >>> 32;
    }

    public void on(final int user, final JoinDecoder request)
    {
        final int instance = instances.byId(request.instanceId());
        final RefusalCode refusal = refusalOfJoin(user, instance, request.instanceId());
        if (refusal != RefusalCode.NONE)
        {
            players.refuse(user, refusal);
            return;
        }
        request.wrapJoinData(joinData);
        offer(user, instance);
    }

    private RefusalCode refusalOfJoin(final int user, final int instance, final long instanceId)
    {
        final RefusalCode refusal = refusalOfSeat(user);
        if (refusal != RefusalCode.NONE)
        {
            return refusal;
        }
        if (instance == InstanceDirectory.NONE)
        {
            return instances.hasExisted(instanceId) ? RefusalCode.INSTANCE_ENDED : RefusalCode.INSTANCE_UNKNOWN;
        }
        if (instances.matchId(instance) != 0)
        {
            return RefusalCode.INSTANCE_MATCHED;
        }
        if (instances.isFull(instance))
        {
            return RefusalCode.INSTANCE_FULL;
        }
        final Node gameNode = nodes.byId(instances.nodeId(instance));
        return !gameNode.isOpen() ? RefusalCode.NODE_DRAINING :
            gameNode.isResponsive() ? RefusalCode.NONE : RefusalCode.GAME_NODES_FULL;
    }

    private RefusalCode refusalOfSeat(final int user)
    {
        if (users.instanceId(user) == 0)
        {
            return RefusalCode.NONE;
        }
        return users.isPending(user) ? RefusalCode.REQUEST_PENDING : RefusalCode.ALREADY_SEATED;
    }

    private void offer(final int user, final int instance)
    {
        users.replies().setSeatRequest(user, users.requestSeq(user));
        seats.offer(user, instance, joinData, noTicket, (short)0, 0);
    }

    public void on(final int user, final LeaveDecoder request)
    {
        final long instanceId = request.instanceId();
        if (users.isPending(user))
        {
            players.refuse(user, RefusalCode.REQUEST_PENDING);
        }
        else if (instanceId == 0 || users.instanceId(user) != instanceId)
        {
            players.refuse(user, RefusalCode.NOT_SEATED);
        }
        else
        {
            seats.giveUp(user, SeatReason.LEFT);
            userEvents.userLeftSeat(user, instanceId);
        }
    }
}
