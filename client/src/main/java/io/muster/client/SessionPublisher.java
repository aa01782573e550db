package io.muster.client;

import io.muster.client.state.InputWindow;
import io.muster.client.state.Seat;
import io.muster.client.wire.Connection;
import io.muster.client.wire.FrameListener;
import io.muster.codecs.BooleanType;
import io.muster.codecs.CheckInEncoder;
import io.muster.codecs.EndTokenEncoder;
import io.muster.codecs.EventAckEncoder;
import io.muster.codecs.InputEncoder;
import io.muster.codecs.LoginEncoder;
import io.muster.codecs.LogoutEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.OutputAckEncoder;
import io.muster.codecs.PlayerHeartbeatEncoder;
import io.muster.codecs.ResumeEncoder;
import io.muster.codecs.datagram.DatagramPath;
import io.muster.codecs.frame.FrameSchema;
import org.agrona.DirectBuffer;

/**
 * Sends the messages of a player to its session node. Each method returns false when the send buffer has no room; the
 * caller retries in a later cycle.
 */
final class SessionPublisher
{
    private static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH;
    private static final int SDK_VERSION = 1;

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final CheckInEncoder checkIn = new CheckInEncoder();
    private final LoginEncoder login = new LoginEncoder();
    private final ResumeEncoder resume = new ResumeEncoder();
    private final LogoutEncoder logout = new LogoutEncoder();
    private final PlayerHeartbeatEncoder heartbeat = new PlayerHeartbeatEncoder();
    private final InputEncoder input = new InputEncoder();
    private final OutputAckEncoder outputAck = new OutputAckEncoder();
    private final EventAckEncoder eventAck = new EventAckEncoder();

    private final Player player;
    private final Client client;
    private final NodeMove move;
    private Connection connection;
    private long sentNs;
    private FrameListener frameListener;

    SessionPublisher(final Player player, final Client client, final Connection connection, final NodeMove move)
    {
        this.player = player;
        this.client = client;
        this.connection = connection;
        this.move = move;
    }

    /** Sends all later messages on another connection. */
    void use(final Connection newConnection)
    {
        connection = newConnection;
    }

    void frameListener(final FrameListener tap)
    {
        this.frameListener = tap;
    }

    /** Returns the time at which the connection surely last carried a message. */
    long sentNs()
    {
        return sentNs;
    }

    boolean checkIn()
    {
        final int at = connection.claim(HEADER + CheckInEncoder.BLOCK_LENGTH);
        if (at < 0)
        {
            return false;
        }
        checkIn.wrapAndApplyHeader(connection.buffer(), at, header).sdkVersion(SDK_VERSION);
        return sent(CheckInEncoder.TEMPLATE_ID, 0);
    }

    boolean login(final long clientId, final byte[] name)
    {
        final int at = connection.claim(
            HEADER + LoginEncoder.BLOCK_LENGTH + LoginEncoder.nameHeaderLength() + name.length);
        if (at < 0)
        {
            return false;
        }
        login.wrapAndApplyHeader(connection.buffer(), at, header).clientId(clientId).putName(name, 0, name.length);
        return sent(LoginEncoder.TEMPLATE_ID, 0);
    }

    boolean resume(final long eventSeq, final boolean isReturn, final byte[] key)
    {
        final int at = connection.claim(
            HEADER + ResumeEncoder.BLOCK_LENGTH + ResumeEncoder.keyHeaderLength() + key.length);
        if (at < 0)
        {
            return false;
        }
        resume.wrapAndApplyHeader(connection.buffer(), at, header).eventSeq(eventSeq)
            .isReturn(isReturn ? BooleanType.TRUE : BooleanType.FALSE).putKey(key, 0, key.length);
        return sent(ResumeEncoder.TEMPLATE_ID, 0);
    }

    boolean endToken(final long callId, final byte[] token)
    {
        final int at = connection.claim(
            HEADER + EndTokenEncoder.BLOCK_LENGTH + EndTokenEncoder.tokenHeaderLength() + token.length);
        if (at < 0)
        {
            return false;
        }
        new EndTokenEncoder().wrapAndApplyHeader(connection.buffer(), at, header).callId(callId).attempt((short)0)
            .putToken(token, 0, token.length);
        return sent(EndTokenEncoder.TEMPLATE_ID, 0);
    }

    boolean logout(final long inputSeq)
    {
        final int at = connection.claim(HEADER + LogoutEncoder.BLOCK_LENGTH);
        if (at < 0)
        {
            return false;
        }
        logout.wrapAndApplyHeader(connection.buffer(), at, header).clientNs(client.nowNs()).inputSeq(inputSeq);
        return sent(LogoutEncoder.TEMPLATE_ID, 0);
    }

    boolean heartbeat()
    {
        final int at = connection.claim(HEADER + PlayerHeartbeatEncoder.BLOCK_LENGTH);
        if (at < 0)
        {
            return false;
        }
        heartbeat.wrapAndApplyHeader(connection.buffer(), at, header).clientNs(client.nowNs());
        return sent(PlayerHeartbeatEncoder.TEMPLATE_ID, 0);
    }

    boolean encoded(final DirectBuffer message, final int length, final long seq)
    {
        final int at = connection.claim(length);
        if (at < 0)
        {
            return false;
        }
        connection.buffer().putBytes(at, message, 0, length);
        return sent(FrameSchema.templateId(message, 0), seq);
    }

    boolean eventAck(final long eventSeq)
    {
        final int at = connection.claim(HEADER + EventAckEncoder.BLOCK_LENGTH);
        if (at < 0)
        {
            return false;
        }
        eventAck.wrapAndApplyHeader(connection.buffer(), at, header).eventSeq(eventSeq);
        return sent(EventAckEncoder.TEMPLATE_ID, eventSeq);
    }

    boolean input(final Seat seat, final long inputSeq)
    {
        final InputWindow inputs = seat.inputs();
        final int length = inputs.length(inputSeq);
        final int at = connection.claim(
            HEADER + InputEncoder.BLOCK_LENGTH + InputEncoder.payloadHeaderLength() + length);
        if (at < 0)
        {
            return false;
        }
        input.wrapAndApplyHeader(connection.buffer(), at, header)
            .instanceId(seat.instanceId())
            .inputSeq(inputSeq)
            .ackedOutputSeq(seat.outputSeq())
            .ackedStateSeq(seat.stateSeq())
            .eventSeq(player.eventSeq())
            .putPayload(inputs.buffer(), inputs.offset(inputSeq), length);
        final Connection second = move.resumingOrNull();
        final int copyAt = second == null ? -1 : second.claim(input.limit() - at);
        if (copyAt >= 0)
        {
            second.buffer().putBytes(copyAt, connection.buffer(), at, input.limit() - at);
        }
        return sent(InputEncoder.TEMPLATE_ID, inputSeq);
    }

    boolean outputAck(final Seat seat)
    {
        final int at = connection.claim(HEADER + OutputAckEncoder.BLOCK_LENGTH);
        if (at < 0)
        {
            return false;
        }
        outputAck.wrapAndApplyHeader(connection.buffer(), at, header)
            .instanceId(seat.instanceId())
            .outputSeq(seat.outputSeq())
            .ackedTick(0)
            .ackedStateSeq(seat.stateSeq())
            .eventSeq(player.eventSeq());
        return sent(OutputAckEncoder.TEMPLATE_ID, seat.outputSeq());
    }

    private boolean sent(final int templateId, final long seq)
    {
        final boolean isOnConnection = connection.datagrams() == null || !DatagramPath.isNumbered(templateId);
        sentNs = isOnConnection ? client.nowNs() : sentNs;
        client.flushLater(player);
        if (frameListener != null)
        {
            frameListener.onSent(templateId, seq, client.nowNs());
        }
        return true;
    }
}
