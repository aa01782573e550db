package io.muster.session;

import io.muster.codecs.InviteeCheckedDecoder;
import io.muster.codecs.JoinPartyDecoder;
import io.muster.codecs.JoinRoomDecoder;
import io.muster.codecs.LeaveDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RefusedEncoder;
import io.muster.codecs.UserEnteredDecoder;
import io.muster.codecs.UserMessageDecoder;
import io.muster.codecs.frame.FrameSchema;
import io.muster.session.backend.CommandPublisher;
import io.muster.session.feature.Feature;
import io.muster.session.guild.InviteeChecks;
import io.muster.session.limit.WrongCodes;
import io.muster.session.overload.SeatAdmission;
import io.muster.session.player.PendingRequest;
import io.muster.session.player.PendingRequests;
import io.muster.session.player.Player;
import io.muster.session.player.PlayerPublisher;
import io.muster.session.player.Players;
import io.muster.session.region.OwnRegion;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;

import java.nio.ByteOrder;

/**
 * Forwards messages between players and the master: requests to the master, and mailbox messages to the player. Owned
 * by the session agent's thread; allocates nothing in the steady state.
 * <p>
 * A player may have eight pending requests, which are sent in order. After a loss of the link they are sent again once
 * the user is attached, except for those that the master has already applied.
 * <p>
 * The first requests of an account wait until the master has its blocks, or knows that they are missing. Otherwise a
 * request right after the login could choose the room of a blocked player.
 * <p>
 * Only a few requests are read. A Leave waits at the {@link SeatBarrier}, and all later requests wait behind it. A
 * JoinParty, and a JoinRoom with a code, count towards the {@link WrongCodes} of their network. A request for a
 * seat waits for the {@link SeatAdmission}, and an invitation to a guild for the {@link InviteeChecks}. While the
 * region is cut off, only a Leave waits, and other new requests are refused.
 */
final class RequestForwarder implements Feature
{
    private static final int CODE_OFFSET = MessageHeaderDecoder.ENCODED_LENGTH + RefusedEncoder.codeEncodingOffset();

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final LeaveDecoder leave = new LeaveDecoder();
    private final JoinRoomDecoder joinRoom = new JoinRoomDecoder();
    private final NanoClock clock;
    private final Players players;
    private final PendingRequests pending;
    private final PlayerPublisher publisher;
    private final CommandPublisher commands;
    private final SeatBarrier barrier;
    private final SeatAdmission admission;
    private final WrongCodes wrongCodes;
    private final InviteeChecks invitees;
    private final OwnRegion region;

    /** The checks that a request may have to pass on its way to the master. */
    record Gates(
        SeatBarrier barrier, SeatAdmission admission, WrongCodes wrongCodes, InviteeChecks invitees, OwnRegion region)
    {
    }

    RequestForwarder(
        final NanoClock clock,
        final Players players,
        final PlayerPublisher publisher,
        final CommandPublisher commands,
        final Gates gates)
    {
        this.clock = clock;
        this.players = players;
        this.publisher = publisher;
        this.commands = commands;
        barrier = gates.barrier;
        admission = gates.admission;
        wrongCodes = gates.wrongCodes;
        invitees = gates.invitees;
        region = gates.region;
        pending = players.requests();
    }

    /** Forwards a message for the master. It begins with its {@code requestSeq}. */
    void onRequest(final Player player, final DirectBuffer buffer, final int offset, final int length)
    {
        final long requestSeq =
            buffer.getLong(offset + MessageHeaderDecoder.ENCODED_LENGTH, ByteOrder.LITTLE_ENDIAN);
        final RefusalCode code = refusalOf(player, length);
        if (code != RefusalCode.NONE)
        {
            publisher.requestRefused(player, code, requestSeq);
            return;
        }
        final int templateId = FrameSchema.templateId(buffer, offset);
        final boolean isNew = requestSeq > player.appliedRequestSeq && !isPending(player, requestSeq);
        if (isNew && region.isCut() && templateId != LeaveDecoder.TEMPLATE_ID)
        {
            publisher.requestRefused(player, RefusalCode.REGION_CUT, requestSeq);
            return;
        }
        final boolean hasCode = templateId == JoinPartyDecoder.TEMPLATE_ID ||
            templateId == JoinRoomDecoder.TEMPLATE_ID &&
            joinRoom.wrapAndApplyHeader(buffer, offset, header).code() != 0;
        if (hasCode && !wrongCodes.admit(player.network, clock.nanoTime()))
        {
            publisher.requestRefused(player, RefusalCode.CODES_TOO_MANY, requestSeq);
            return;
        }

        final PendingRequest request = pending.add(player, requestSeq, buffer, offset, length);
        request.hasCode = hasCode;
        request.awaitsAdmission = isNew && SeatAdmission.asksForSeat(templateId);
        request.arrivedNs = clock.nanoTime();
        invitees.begin(player, request);
        sendUnsent(player);
    }

    private static boolean isPending(final Player player, final long requestSeq)
    {
        PendingRequest request = player.firstRequest();
        while (request != null && request.requestSeq() != requestSeq)
        {
            request = request.next();
        }
        return request != null;
    }

    /** Sends requests again that were lost with the link. */
    @Override
    public void onUserEntered(final Player player, final UserEnteredDecoder event)
    {
        player.appliedRequestSeq = event.requestSeq();
        pending.removeApplied(player, event.requestSeq());
        for (PendingRequest request = player.firstRequest(); request != null; request = request.next())
        {
            request.isSent = false;
        }
        sendUnsent(player);
    }

    /** Forwards a message of the user's mailbox. Drops it if it was already forwarded before a loss of the link. */
    void on(final UserMessageDecoder event)
    {
        final Player player = players.byUser(event.userId());
        if (player == null)
        {
            return;
        }

        final long eventSeq = event.eventSeq();
        if (event.requestSeq() != 0)
        {
            forgiveCodes(player, event);
            pending.removeAnswered(player, event.requestSeq());
            player.appliedRequestSeq = Math.max(player.appliedRequestSeq, eventSeq == 0 ? 0 : event.requestSeq());
        }
        if (eventSeq == 0 || eventSeq > player.eventSeq)
        {
            player.eventSeq = Math.max(player.eventSeq, eventSeq);
            publisher.forward(player, event);
        }
    }

    void on(final InviteeCheckedDecoder packet)
    {
        final Player player = invitees.on(packet);
        if (player != null)
        {
            sendUnsent(player);
        }
    }

    /** Sends requests for which the backlog had no room. */
    @Override
    public void sweep(final Player player, final long nowNs)
    {
        sendUnsent(player);
    }

    /** Sends the requests of an attached user in order, up to a Leave that must wait. */
    void sendUnsent(final Player player)
    {
        sendUnsent(player, false);
    }

    /** Sends the requests that wait at the barrier, since a player that disconnects after Leave may never return. */
    void onConnectionLost(final Player player)
    {
        sendUnsent(player, true);
    }

    private void sendUnsent(final Player player, final boolean isDisconnected)
    {
        for (PendingRequest request = player.firstRequest(); request != null; request = request.next())
        {
            if (!request.isSent)
            {
                if (!player.isEntered || !commands.hasRoom() || !tryAdmit(player, request, isDisconnected) ||
                    !isDisconnected && (player.hasUnconfirmedBlocks() || invitees.holds(request, clock.nanoTime()) ||
                    !tryPassBarrier(player, request)))
                {
                    return;
                }
                request.isSent = true;
                commands.userRequest(player, request);
                player.ack.onSent();
            }
        }
    }

    /** Refuses a request that has waited too long. A player without a connection sends its request again. */
    private boolean tryAdmit(final Player player, final PendingRequest request, final boolean isDisconnected)
    {
        request.awaitsAdmission = request.awaitsAdmission && !admission.tryAdmit(clock.nanoTime());
        if (!request.awaitsAdmission)
        {
            return true;
        }
        if (!isDisconnected && clock.nanoTime() - request.arrivedNs >= SeatAdmission.WAIT_MAX_NS)
        {
            final long requestSeq = request.requestSeq();
            if (request.hasCode)
            {
                wrongCodes.forgive(player.network);
            }
            pending.removeAnswered(player, requestSeq);
            publisher.requestRefused(player, RefusalCode.OVERLOADED, requestSeq);
        }
        return false;
    }

    /** A repeated Leave only gets its reply again. It must not end a later seat in the same instance. */
    private boolean tryPassBarrier(final Player player, final PendingRequest request)
    {
        if (FrameSchema.templateId(request.buffer(), 0) != LeaveDecoder.TEMPLATE_ID ||
            request.requestSeq() <= player.appliedRequestSeq)
        {
            return true;
        }

        leave.wrapAndApplyHeader(request.buffer(), 0, header);
        return leave.instanceId() != player.seat.instanceId || barrier.tryPass(player, leave.inputSeq());
    }

    /**
     * Forgives the code of a request unless its reply is CODE_UNKNOWN. Requests that repeat the number are forgiven
     * too: the master applies only the first of them.
     */
    private void forgiveCodes(final Player player, final UserMessageDecoder reply)
    {
        for (PendingRequest request = player.firstRequest(); request != null; request = request.next())
        {
            if (request.hasCode && request.requestSeq() == reply.requestSeq() && !isCodeUnknown(reply))
            {
                wrongCodes.forgive(player.network);
            }
        }
    }

    private static boolean isCodeUnknown(final UserMessageDecoder reply)
    {
        final int offset = reply.limit() + UserMessageDecoder.messageHeaderLength();
        return FrameSchema.templateId(reply.buffer(), offset) == RefusedEncoder.TEMPLATE_ID &&
            reply.buffer().getShort(offset + CODE_OFFSET, ByteOrder.LITTLE_ENDIAN) == RefusalCode.CODE_UNKNOWN.value();
    }

    private RefusalCode refusalOf(final Player player, final int length)
    {
        if (!player.state().isLoggedIn())
        {
            return RefusalCode.NOT_LOGGED_IN;
        }
        if (length > CommandPublisher.REQUEST_BYTES_MAX)
        {
            return RefusalCode.FRAME_TOO_LARGE;
        }
        if (player.requests() == PendingRequests.PLAYER_REQUESTS_MAX)
        {
            return RefusalCode.REQUESTS_TOO_MANY;
        }
        return commands.hasRoom() ? RefusalCode.NONE : RefusalCode.MASTER_UNAVAILABLE;
    }
}
