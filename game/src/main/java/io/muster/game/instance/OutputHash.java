package io.muster.game.instance;

import io.muster.game.runner.GameWrite;
import org.agrona.DirectBuffer;

import java.nio.ByteOrder;

/** A running hash by which two nodes notice that their copies of a game differ. It does not resist an attacker. */
final class OutputHash
{
    private static final long MULTIPLIER = 0x9E37_79B9_7F4A_7C15L;
    private static final int ROTATION = 29;

    private long value;

    OutputHash add(final long number)
    {
        value = Long.rotateLeft((value ^ number) * MULTIPLIER, ROTATION) + 1;
        return this;
    }

    OutputHash add(final DirectBuffer bytes, final int offset, final int length)
    {
        int i = 0;
        for (; i + Long.BYTES <= length; i += Long.BYTES)
        {
            add(bytes.getLong(offset + i, ByteOrder.LITTLE_ENDIAN));
        }
        for (; i < length; i++)
        {
            add(bytes.getByte(offset + i));
        }
        return add(length);
    }

    void add(final GameWrite write)
    {
        add(write.accountId());
        write.changes().forEach((change) -> add(change.name().hashCode()).add(change.delta())
            .add(change.expectedVersion()).add(change.contents(), 0, change.contents().capacity()));
    }

    /** Returns the hash, and starts the next one. */
    long take()
    {
        final long taken = value;
        value = 0;
        return taken;
    }
}
