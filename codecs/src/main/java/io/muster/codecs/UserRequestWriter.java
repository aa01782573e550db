package io.muster.codecs;

import org.agrona.MutableDirectBuffer;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * Writes a player's request inside a UserRequest, as a session node sends it. For tools that simulate a session node
 * and its players. Allocates only in the constructor.
 */
public final class UserRequestWriter
{
    private static final int HEADER_BYTES = MessageHeaderEncoder.ENCODED_LENGTH;
    private static final int LENGTH_AT = HEADER_BYTES + UserRequestEncoder.BLOCK_LENGTH;
    private static final int MESSAGE_AT = LENGTH_AT + UserRequestEncoder.messageHeaderLength();
    private static final byte[] NO_BYTES = new byte[0];

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final UserRequestEncoder userRequest = new UserRequestEncoder();
    private final CreateEncoder create = new CreateEncoder();
    private final JoinEncoder join = new JoinEncoder();
    private final LeaveEncoder leave = new LeaveEncoder();
    private MutableDirectBuffer buffer;
    private long requestSeq;

    /**
     * Begins a request. One of the methods below must follow.
     *
     * @param target        the buffer to which the command is written, from index 0.
     * @param ackedEventSeq the last mailbox message that the player has received, or 0.
     */
    public UserRequestWriter begin(
        final MutableDirectBuffer target, final long userId, final long seq, final long ackedEventSeq)
    {
        buffer = target;
        requestSeq = seq;
        userRequest.wrapAndApplyHeader(target, 0, header).userId(userId).requestSeq(seq).ackedEventSeq(ackedEventSeq);
        return this;
    }

    /** Completes the request with a Create, and returns the length of the command, header included. */
    public int create(final byte[] gameType, final int seatsMax)
    {
        create.wrapAndApplyHeader(buffer, MESSAGE_AT, header)
            .requestSeq(requestSeq)
            .putGameType(gameType, 0)
            .seatsMax((short)seatsMax)
            .attributesCount(0);
        create.putParameters(NO_BYTES, 0, 0).putJoinData(NO_BYTES, 0, 0);
        return finish(create.encodedLength());
    }

    /** Completes the request with a Join, and returns the length of the command, header included. */
    public int join(final long instanceId)
    {
        join.wrapAndApplyHeader(buffer, MESSAGE_AT, header)
            .requestSeq(requestSeq)
            .instanceId(instanceId)
            .putJoinData(NO_BYTES, 0, 0);
        return finish(join.encodedLength());
    }

    /** Completes the request with a Leave, and returns the length of the command, header included. */
    public int leave(final long instanceId)
    {
        leave.wrapAndApplyHeader(buffer, MESSAGE_AT, header).requestSeq(requestSeq).instanceId(instanceId);
        return finish(leave.encodedLength());
    }

    private int finish(final int encodedLength)
    {
        final int messageBytes = HEADER_BYTES + encodedLength;
        buffer.putShort(LENGTH_AT, (short)messageBytes, LITTLE_ENDIAN);
        return MESSAGE_AT + messageBytes;
    }
}
