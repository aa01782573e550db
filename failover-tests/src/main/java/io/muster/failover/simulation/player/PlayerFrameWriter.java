package io.muster.failover.simulation.player;

import io.muster.client.state.Seat;
import io.muster.codecs.BooleanType;
import io.muster.codecs.DescribeUserEncoder;
import io.muster.codecs.EventAckEncoder;
import io.muster.codecs.InputEncoder;
import io.muster.codecs.LoginEncoder;
import io.muster.codecs.LogoutEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.OutputAckEncoder;
import io.muster.codecs.ResumeEncoder;
import io.muster.failover.simulation.node.SimulatedConnection;
import io.muster.session.ring.InboundRing;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Encodes and sends the frames of players. Each method returns false if the session node has no room for the frame. */
final class PlayerFrameWriter
{
    private static final int AT = InboundRing.FRAME_OFFSET;

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[2048]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final LoginEncoder login = new LoginEncoder();
    private final ResumeEncoder resume = new ResumeEncoder();
    private final LogoutEncoder logout = new LogoutEncoder();
    private final DescribeUserEncoder describeUser = new DescribeUserEncoder();
    private final InputEncoder input = new InputEncoder();
    private final OutputAckEncoder outputAck = new OutputAckEncoder();
    private final EventAckEncoder eventAck = new EventAckEncoder();

    boolean login(final SimulatedConnection to, final long clientId, final byte[] name)
    {
        login.wrapAndApplyHeader(buffer, AT, header).clientId(clientId).putName(name, 0, name.length);
        return send(to, login.encodedLength());
    }

    boolean resume(final SimulatedConnection to, final long eventSeq, final boolean isReturn, final byte[] key)
    {
        resume.wrapAndApplyHeader(buffer, AT, header).eventSeq(eventSeq)
            .isReturn(isReturn ? BooleanType.TRUE : BooleanType.FALSE).putKey(key, 0, key.length);
        return send(to, resume.encodedLength());
    }

    boolean logout(final SimulatedConnection to, final long inputSeq)
    {
        return send(to, logout.wrapAndApplyHeader(buffer, AT, header).clientNs(0).inputSeq(inputSeq).encodedLength());
    }

    boolean eventAck(final SimulatedConnection to, final long eventSeq)
    {
        return send(to, eventAck.wrapAndApplyHeader(buffer, AT, header).eventSeq(eventSeq).encodedLength());
    }

    boolean describeUser(final SimulatedConnection to, final long queryId)
    {
        return send(to, describeUser.wrapAndApplyHeader(buffer, AT, header).queryId(queryId).encodedLength());
    }

    boolean request(final SimulatedConnection to, final PlayerRequest request)
    {
        return copy(to, request.frame(), request.frame().capacity());
    }

    /** Sends the next input of a seat. */
    boolean input(final SimulatedConnection to, final Seat seat, final long eventSeq)
    {
        final long inputSeq = seat.inputToSend();
        input.wrapAndApplyHeader(buffer, AT, header)
            .instanceId(seat.instanceId())
            .inputSeq(inputSeq)
            .ackedOutputSeq(seat.outputSeq())
            .ackedStateSeq(seat.stateSeq())
            .eventSeq(eventSeq)
            .putPayload(seat.inputs().buffer(), seat.inputs().offset(inputSeq), seat.inputs().length(inputSeq));
        return send(to, input.encodedLength());
    }

    boolean outputAck(final SimulatedConnection to, final Seat seat, final long eventSeq)
    {
        return send(to, outputAck.wrapAndApplyHeader(buffer, AT, header)
            .instanceId(seat.instanceId())
            .outputSeq(seat.outputSeq())
            .ackedTick(0)
            .ackedStateSeq(seat.stateSeq())
            .eventSeq(eventSeq)
            .encodedLength());
    }

    /** Sends a message that begins at index 0. */
    boolean copy(final SimulatedConnection to, final DirectBuffer message, final int length)
    {
        buffer.putBytes(AT, message, 0, length);
        return to.send(buffer, length);
    }

    private boolean send(final SimulatedConnection to, final int encodedLength)
    {
        return to.send(buffer, MessageHeaderEncoder.ENCODED_LENGTH + encodedLength);
    }
}
