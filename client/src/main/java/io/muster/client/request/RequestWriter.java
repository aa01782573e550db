package io.muster.client.request;

import io.muster.codecs.CreateEncoder;
import io.muster.codecs.JoinBytesEncoder;
import io.muster.codecs.JoinEncoder;
import io.muster.codecs.LeaveEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.ParameterBytesEncoder;

/** Encodes requests, which session nodes forward to the master. */
public final class RequestWriter
{
    /** Maximum length of an instance's parameters. */
    static final int PARAMETER_BYTES_MAX = ParameterBytesEncoder.lengthMaxValue();

    /** Maximum length of a joining player's data. */
    public static final int JOIN_BYTES_MAX = JoinBytesEncoder.lengthMaxValue();

    private static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH;

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final CreateEncoder create = new CreateEncoder();
    private final JoinEncoder join = new JoinEncoder();
    private final LeaveEncoder leave = new LeaveEncoder();

    public void create(final Request request, final byte[] gameType, final InstanceOptions options)
    {
        create.wrapAndApplyHeader(request.buffer(), 0, header).requestSeq(request.seq()).putGameType(gameType, 0);
        options.encode(create);
        request.onWritten(HEADER + create.encodedLength());
    }

    public void join(final Request request, final long instanceId, final byte[] joinData)
    {
        join.wrapAndApplyHeader(request.buffer(), 0, header)
            .requestSeq(request.seq())
            .instanceId(instanceId)
            .putJoinData(joinData, 0, joinData.length);
        request.onWritten(HEADER + join.encodedLength());
    }

    public void leave(final Request request, final long instanceId)
    {
        leave.wrapAndApplyHeader(request.buffer(), 0, header).requestSeq(request.seq()).instanceId(instanceId);
        request.onWritten(HEADER + leave.encodedLength());
    }
}
