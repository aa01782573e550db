package io.muster.master.engine.command;

import io.muster.codecs.AttributeKind;
import io.muster.codecs.CreateDecoder;
import io.muster.codecs.GameTypes;
import io.muster.codecs.JoinDecoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.LeaveDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatReason;
import io.muster.codecs.UserRequestDecoder;
import io.muster.codecs.frame.Flow;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.InstanceDirectory;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.NodeDirectory;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.event.GameEvents;
import io.muster.master.engine.event.MailboxEvents;
import io.muster.master.engine.event.UserEvents;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.seat.Placement;
import io.muster.master.engine.seat.SeatAssigner;
import org.agrona.concurrent.UnsafeBuffer;

import static io.muster.codecs.frame.MusterFrames.FRAMES;

/**
 * Handles requests of players. Session nodes forward them without decoding them, so they are checked here. A malformed
 * request is refused like any other one and does not affect the session node's link.
 * <p>
 * Each request is applied once and gets one reply, in the order of requestSeq. The reply to a Create or Join waits for
 * the game. Meanwhile further requests for seats are refused, and all others get their replies at once.
 */
final class RequestCommands
{
    private static final Flow REQUESTS = Flow.of("player>master");
    private static final int FIRST_VERSION_WITH_ACKS = 2;
    /** Maximum number of requests without a reply. Players of schema version 1 send one at a time. */
    private static final int UNANSWERED_MAX = 8;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final CreateDecoder create = new CreateDecoder();
    private final JoinDecoder join = new JoinDecoder();
    private final LeaveDecoder leave = new LeaveDecoder();
    private final UnsafeBuffer message = new UnsafeBuffer(0, 0);
    private final UnsafeBuffer joinData = new UnsafeBuffer(0, 0);
    private final UserDirectory users;
    private final InstanceDirectory instances;
    private final NodeDirectory nodes;
    private final Placement placement;
    private final CreateRate rate;
    private final SeatAssigner seats;
    private final UserEvents userEvents;
    private final GameEvents gameEvents;
    private final MailboxEvents mailboxes;
    private final LogClock clock;

    RequestCommands(
        final Directories directories,
        final Placement placement,
        final SeatAssigner seats,
        final UserEvents userEvents,
        final GameEvents gameEvents,
        final MailboxEvents mailboxes,
        final LogClock clock)
    {
        users = directories.users();
        instances = directories.instances();
        nodes = directories.nodes();
        this.placement = placement;
        rate = new CreateRate(directories);
        this.seats = seats;
        this.userEvents = userEvents;
        this.gameEvents = gameEvents;
        this.mailboxes = mailboxes;
        this.clock = clock;
    }

    /** Handles a request that a session node has forwarded. */
    void on(final Node from, final UserRequestDecoder command)
    {
        final long userId = command.userId();
        final long requestSeq = command.requestSeq();
        final int user = users.byId(userId);
        if (user == UserDirectory.NONE)
        {
            userEvents.userRequestRefused(from, userId, requestSeq, RefusalCode.USER_UNKNOWN);
        }
        else if (users.nodeId(user) != from.nodeId())
        {
            userEvents.userRequestRefused(from, userId, requestSeq, RefusalCode.USER_MOVED);
        }
        else
        {
            mailboxes.onAck(user, command.ackedEventSeq());
            if (requestSeq > users.requestSeq(user))
            {
                command.wrapMessage(message);
                begin(user, requestSeq);
            }
            else
            {
                resendReply(from, user, requestSeq);
            }
        }
    }

    /** Sends the reply to an earlier request again. If the request still waits for its game, the reply will follow. */
    private void resendReply(final Node from, final int user, final long requestSeq)
    {
        final boolean isWaiting = requestSeq > 0 && requestSeq == users.replies().seatRequestSeq(user);
        if (!isWaiting && (requestSeq < 1 || !mailboxes.resendReply(user, requestSeq)))
        {
            userEvents.userRequestRefused(from, users.id(user), requestSeq, RefusalCode.REQUEST_STALE);
        }
    }

    private void begin(final int user, final long requestSeq)
    {
        final RefusalCode refusal = FRAMES.check(REQUESTS, message, 0, message.capacity());
        if (refusal != RefusalCode.NONE)
        {
            users.applyRequest(user, requestSeq);
            userEvents.requestRefused(user, refusal);
            return;
        }

        header.wrap(message, 0);
        mailboxes.acknowledgeByRequest(user, header.version() < FIRST_VERSION_WITH_ACKS ? 1 : UNANSWERED_MAX);
        users.applyRequest(user, requestSeq);
        switch (header.templateId())
        {
            case CreateDecoder.TEMPLATE_ID -> on(user, create.wrapAndApplyHeader(message, 0, header));
            case JoinDecoder.TEMPLATE_ID -> on(user, join.wrapAndApplyHeader(message, 0, header));
            case LeaveDecoder.TEMPLATE_ID -> on(user, leave.wrapAndApplyHeader(message, 0, header));
            default -> userEvents.requestRefused(user, RefusalCode.TEMPLATE_UNKNOWN);
        }
    }

    private void on(final int user, final CreateDecoder request)
    {
        final int typeIndex = request.offset() + CreateDecoder.gameTypeEncodingOffset();
        RefusalCode refusal = refusalOfSeat(user);
        refusal = refusal != RefusalCode.NONE ? refusal : refusalOf(request.attributes());
        refusal = refusal != RefusalCode.NONE || rate.mayCreate(user, clock.nowMs()) ? refusal :
            RefusalCode.RATE_LIMITED;
        refusal = refusal != RefusalCode.NONE ? refusal : placement.find(
            GameTypes.head(message, typeIndex), GameTypes.tail(message, typeIndex), request.seatsMax());
        if (refusal != RefusalCode.NONE)
        {
            userEvents.requestRefused(user, refusal);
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

    private void on(final int user, final JoinDecoder request)
    {
        final int instance = instances.byId(request.instanceId());
        final RefusalCode refusal = refusalOfJoin(user, instance, request.instanceId());
        if (refusal != RefusalCode.NONE)
        {
            userEvents.requestRefused(user, refusal);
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
        seats.offer(user, instance, joinData);
    }

    private void on(final int user, final LeaveDecoder request)
    {
        final long instanceId = request.instanceId();
        if (users.isPending(user))
        {
            userEvents.requestRefused(user, RefusalCode.REQUEST_PENDING);
        }
        else if (instanceId == 0 || users.instanceId(user) != instanceId)
        {
            userEvents.requestRefused(user, RefusalCode.NOT_SEATED);
        }
        else
        {
            seats.giveUp(user, SeatReason.LEFT);
            userEvents.userLeftSeat(user, instanceId);
        }
    }
}
