package io.muster.client.request;

import io.muster.codecs.BooleanType;
import io.muster.codecs.CreateRoomEncoder;
import io.muster.codecs.JoinBytesEncoder;
import io.muster.codecs.JoinEncoder;
import io.muster.codecs.JoinRoomEncoder;
import io.muster.codecs.LeaveEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.ParameterBytesEncoder;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

/** Encodes requests, which session nodes forward to the master. */
public final class RequestWriter
{
    /** Maximum length of an instance's parameters. */
    static final int PARAMETER_BYTES_MAX = ParameterBytesEncoder.lengthMaxValue();

    /** Maximum length of a joining player's data. */
    public static final int JOIN_BYTES_MAX = JoinBytesEncoder.lengthMaxValue();

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final JoinEncoder join = new JoinEncoder();
    private final LeaveEncoder leave = new LeaveEncoder();
    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer(0);
    private final BooleanType isForParty;

    public RequestWriter()
    {
        this(false);
    }

    /** @param isForParty true if the requests for rooms are for the whole party of the player. */
    public RequestWriter(final boolean isForParty)
    {
        this.isForParty = of(isForParty);
    }

    /** Returns the last message, without its number. The methods that encode a message return its length. */
    public DirectBuffer message()
    {
        return buffer;
    }

    public int join(final long instanceId, final byte[] joinData)
    {
        return join.wrapAndApplyHeader(buffer, 0, header).instanceId(instanceId)
            .putJoinData(joinData, 0, joinData.length).limit();
    }

    public int leave(final long instanceId)
    {
        return leave.wrapAndApplyHeader(buffer, 0, header).instanceId(instanceId).inputSeq(0).limit();
    }

    public int createRoom(
        final byte[] gameType,
        final InstanceOptions options,
        final boolean joinsExisting,
        final boolean isUnlisted,
        final boolean hasCode)
    {
        final CreateRoomEncoder message = new CreateRoomEncoder().wrapAndApplyHeader(buffer, 0, header)
            .putGameType(gameType, 0).joinsExisting(of(joinsExisting)).isUnlisted(of(isUnlisted)).hasCode(of(hasCode))
            .isForParty(isForParty);
        options.encode(message);
        return message.limit();
    }

    /** @throws IllegalArgumentException if the join data is too long. */
    public int joinRoom(final long instanceId, final long code, final boolean isSpectator, final byte[] joinData)
    {
        if (joinData.length > JOIN_BYTES_MAX)
        {
            throw new IllegalArgumentException("data of a player who joins has at most 256 bytes");
        }
        return new JoinRoomEncoder().wrapAndApplyHeader(buffer, 0, header).instanceId(instanceId).code(code)
            .isSpectator(of(isSpectator)).isForParty(isForParty).putJoinData(joinData, 0, joinData.length).limit();
    }

    private static BooleanType of(final boolean value)
    {
        return value ? BooleanType.TRUE : BooleanType.FALSE;
    }
}
