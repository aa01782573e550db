package io.muster.session.backend;

import io.muster.codecs.BooleanType;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.ReportDrainEncoder;
import io.muster.codecs.UserAckEncoder;
import io.muster.codecs.UserDetachEncoder;
import io.muster.codecs.UserEnterEncoder;
import io.muster.codecs.UserLeaveEncoder;
import io.muster.codecs.UserRequestEncoder;
import io.muster.node.link.MasterLink;
import io.muster.node.playername.CheckedName;
import io.muster.session.player.PendingRequest;
import io.muster.session.player.Player;
import io.muster.session.player.PlayerState;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.ControlledMessageHandler;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.OneToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RingBuffer;
import org.agrona.concurrent.ringbuffer.RingBufferDescriptor;

import java.nio.ByteBuffer;

/**
 * Sends commands to the master in order. Commands are stored in a backlog while the link's window is full. Owned by the
 * session agent's thread; allocates nothing.
 */
public final class CommandPublisher
{
    /** Maximum length of a request that fits into a command. */
    public static final int REQUEST_BYTES_MAX = MasterLink.COMMAND_BYTES_MAX - MessageHeaderEncoder.ENCODED_LENGTH -
        UserRequestEncoder.BLOCK_LENGTH - UserRequestEncoder.messageHeaderLength();

    /** Upper bound for the commands of one player that disconnects. */
    private static final int BACKLOG_BYTES = 128;
    private static final int MESSAGE_TYPE = 1;
    private static final int BACKLOG_COMMANDS_MIN = 16 * 1024;

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final UserEnterEncoder userEnter = new UserEnterEncoder();
    private final UserDetachEncoder userDetach = new UserDetachEncoder();
    private final UserLeaveEncoder userLeave = new UserLeaveEncoder();
    private final UserRequestEncoder userRequest = new UserRequestEncoder();
    private final UserAckEncoder userAck = new UserAckEncoder();
    private final ReportDrainEncoder reportDrain = new ReportDrainEncoder();
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[MasterLink.COMMAND_BYTES_MAX]);
    private final ControlledMessageHandler retry;

    private final PendingLeaves leaves = new PendingLeaves(this);
    private final Backend backend;
    private final RingBuffer backlog;

    public CommandPublisher(final Backend backend, final int connectionsMax)
    {
        this.backend = backend;
        final int capacity =
            BitUtil.findNextPositivePowerOfTwo((BACKLOG_COMMANDS_MIN + 2 * connectionsMax) * BACKLOG_BYTES);
        backlog = new OneToOneRingBuffer(
            new UnsafeBuffer(ByteBuffer.allocateDirect(capacity + RingBufferDescriptor.TRAILER_LENGTH)));
        retry = (type, source, index, length) -> backend.sendCommand(source, index, length) ?
            ControlledMessageHandler.Action.CONTINUE : ControlledMessageHandler.Action.ABORT;
    }

    /** Sends commands of the backlog. Called at the start of each cycle. */
    public int retry()
    {
        return backlog.size() == 0 ? 0 : backlog.controlledRead(retry);
    }

    /**
     * True if requests of players are accepted. Half of the backlog is reserved for the commands of players that
     * disconnect, since these cannot be refused; it is large enough for all players.
     */
    public boolean hasRoom()
    {
        return backlog.size() < backlog.capacity() / 2;
    }

    /** Returns the users that have logged out and for which the master has not replied. */
    public PendingLeaves leaves()
    {
        return leaves;
    }

    /** True if the master knows this incarnation of the node. */
    public boolean isRegistered()
    {
        return backend.isRegistered();
    }

    /** Drops the backlog, since the incarnation of its commands has ended. */
    public void clear()
    {
        backlog.read((type, source, index, length) ->
        {
        });
    }

    /**
     * Sends UserEnter for a player once. Does nothing while the master is not reachable; call it again in this case.
     *
     * @param places of this node that a new user may fill.
     */
    public void userEnterOnce(final Player player, final int places)
    {
        if (player.isEnterSent || !backend.isRegistered() || !hasRoom())
        {
            return;
        }
        player.isEnterSent = true;
        final CheckedName name = player.authenticatedUserId == 0 ? player.name : CheckedName.NONE;
        userEnter.wrapAndApplyHeader(buffer, 0, header)
            .connectionId(player.connectionId())
            .clientId(player.clientId)
            .accountId(0).keyEpoch(0)
            .userId(player.authenticatedUserId)
            .eventSeq(player.ack.eventSeq())
            .nameKeyHigh(name.keyHigh())
            .nameKeyLow(name.keyLow())
            .clusterId(player.clusterId)
            .keyGeneration(player.keyGeneration)
            .accountId(player.authenticatedUserId == 0 ? player.accountId : 0)
            .keyEpoch(player.login.keyEpoch)
            .isReturn(player.login.returnsTo == 0 ? BooleanType.FALSE : BooleanType.TRUE)
            .isReattachment(player.state() == PlayerState.REATTACHING ? BooleanType.TRUE : BooleanType.FALSE)
            .places(places)
            .name(name.text());
        send(userEnter.encodedLength());
    }

    /** Reports that the connection of a user is closed. */
    public void userDetach(final long userId, final long connectionId)
    {
        userDetach.wrapAndApplyHeader(buffer, 0, header).userId(userId).connectionId(connectionId);
        send(userDetach.encodedLength());
    }

    /** Logs the user out. */
    public void userLeave(final Player player)
    {
        player.isLeaveSent = true;
        userLeave(player.userId(), player.connectionId(), player.seat.attachment);
    }

    /** Logs out a user whose connection is closed. */
    void userLeave(final long userId, final long connectionId, final int attachment)
    {
        userLeave.wrapAndApplyHeader(buffer, 0, header)
            .userId(userId)
            .connectionId(connectionId)
            .attachment(attachment);
        send(userLeave.encodedLength());
    }

    /** Forwards a request, with the player's acknowledgement. */
    public void userRequest(final Player player, final PendingRequest request)
    {
        userRequest.wrapAndApplyHeader(buffer, 0, header)
            .userId(player.userId())
            .requestSeq(request.requestSeq())
            .ackedEventSeq(player.ack.eventSeq())
            .putMessage(request.buffer(), 0, request.length());
        send(userRequest.encodedLength());
    }

    /** Sends the player's acknowledgement of mailbox messages. */
    public void userAck(final Player player)
    {
        userAck.wrapAndApplyHeader(buffer, 0, header).userId(player.userId()).eventSeq(player.ack.eventSeq());
        send(userAck.encodedLength());
    }

    /** Reports the number of connections that this node has left while it is drained. */
    public void reportDrain(final int left)
    {
        reportDrain.wrapAndApplyHeader(buffer, 0, header).left(left);
        send(reportDrain.encodedLength());
    }

    private void send(final int bodyLength)
    {
        send(buffer, MessageHeaderEncoder.ENCODED_LENGTH + bodyLength);
    }

    /** Sends a command of a feature, header first. The caller has checked {@link #hasRoom}. */
    public void send(final DirectBuffer command, final int length)
    {
        if (backlog.size() == 0 && backend.sendCommand(command, 0, length))
        {
            return;
        }
        if (!backlog.write(MESSAGE_TYPE, command, 0, length))
        {
            throw new IllegalStateException("the backlog for disconnected players is full");
        }
    }
}
