package io.muster.client;

import io.muster.codecs.DescribeUserEncoder;
import io.muster.codecs.FindEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

/** Encodes the queries of {@link Player}. The methods that encode a message return its length. */
final class QueryWriter
{
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final FindEncoder find = new FindEncoder();
    private final DescribeUserEncoder describeUser = new DescribeUserEncoder();
    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer(0);

    /** Returns the last message, without its number. */
    DirectBuffer message()
    {
        return buffer;
    }

    int find(final byte[] gameType, final int instancesMax, final InstanceFilter filter)
    {
        find.wrapAndApplyHeader(buffer, 0, header).putGameType(gameType, 0).instancesMax((short)instancesMax);
        filter.encode(find);
        return find.limit();
    }

    int describeUser()
    {
        return describeUser.wrapAndApplyHeader(buffer, 0, header).queryId(0).limit();
    }
}
