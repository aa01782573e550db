package io.muster.codecs;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;

/** Writes the sequences of messages that define a version of the games. */
public final class MessageLists
{
    private MessageLists()
    {
    }

    /** Returns whole messages, each after its length as uint16. */
    public static byte[] join(final List<byte[]> messages)
    {
        final ByteBuffer joined = ByteBuffer.allocate(messages.stream().mapToInt((it) -> Short.BYTES + it.length).sum())
            .order(ByteOrder.LITTLE_ENDIAN);
        messages.forEach((message) -> joined.putShort((short)message.length).put(message));
        return joined.array();
    }
}
