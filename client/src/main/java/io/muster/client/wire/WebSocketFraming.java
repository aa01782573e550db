package io.muster.client.wire;

import io.muster.codecs.RefusalCode;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;

import java.nio.ByteOrder;
import java.security.SecureRandom;
import java.util.SplittableRandom;

/** The frames of one WebSocket connection (RFC 6455), for a client with binary messages and no extensions. */
final class WebSocketFraming
{
    static final int BINARY = 2;
    static final int PONG = 10;

    private static final int CONTINUATION = 0;
    private static final int CLOSE = 8;
    private static final int PING = 9;
    private static final int FINAL = 0x80;
    private static final int MASKED = 0x80;
    /** In place of a length: the length follows in two bytes. */
    private static final int EXTENDED = 126;
    private static final int MASK_BYTES = 4;
    private static final int MESSAGE_BYTES_MAX = Connection.FRAME_BYTES_MAX - Connection.FRAME_HEADER_BYTES;
    private static final SecureRandom SEEDS = new SecureRandom();

    private final Connection connection;
    /** SecureRandom allocates for each number, so it only seeds the masks. */
    private final SplittableRandom masks = new SplittableRandom(SEEDS.nextLong());
    private final ExpandableArrayBuffer fragments = new ExpandableArrayBuffer();
    private int fragmentsLength;
    private boolean isFragmented;
    private int unmaskedBytes;

    WebSocketFraming(final Connection connection)
    {
        this.connection = connection;
    }

    /** Returns the length of the header of a sent frame. No message of a player reaches 64 KiB. */
    static int headerBytes(final int length)
    {
        return (length < EXTENDED ? 2 : 4) + MASK_BYTES;
    }

    /** Writes the header of a frame. The caller writes the payload, and calls {@link #mask} before it sends. */
    void putHeader(final MutableDirectBuffer buffer, final int offset, final int opcode, final int length)
    {
        buffer.putByte(offset, (byte)(FINAL | opcode));
        buffer.putByte(offset + 1, (byte)(MASKED | Math.min(length, EXTENDED)));
        if (length >= EXTENDED)
        {
            buffer.putShort(offset + 2, (short)length, ByteOrder.BIG_ENDIAN);
        }
        buffer.putInt(offset + headerBytes(length) - MASK_BYTES, masks.nextInt());
        unmaskedBytes += headerBytes(length) + length;
    }

    /** Masks the payloads of the frames since the last call. The last of these frames ends at the limit. */
    void mask(final MutableDirectBuffer buffer, final int limit)
    {
        while (unmaskedBytes > 0)
        {
            final int length = payloadLength(buffer, limit - unmaskedBytes);
            final int payload = limit - unmaskedBytes + headerBytes(length);
            final int mask = buffer.getInt(payload - MASK_BYTES);
            int i = 0;
            for (; i + MASK_BYTES <= length; i += MASK_BYTES)
            {
                buffer.putInt(payload + i, buffer.getInt(payload + i) ^ mask);
            }
            for (int at = payload - MASK_BYTES; i < length; i++, at++)
            {
                buffer.putByte(payload + i, (byte)(buffer.getByte(payload + i) ^ buffer.getByte(at)));
            }
            unmaskedBytes = limit - payload - length;
        }
    }

    /** Handles one received frame. Returns its length, or 0 if the frame is incomplete or invalid. */
    int read(final DirectBuffer buffer, final int offset, final int available)
    {
        final int lengthByte = available < 2 ? 0 : buffer.getByte(offset + 1) & 0xFF;
        final int header = lengthByte == EXTENDED ? 4 : 2;
        if (available < header)
        {
            return 0;
        }
        final int type = buffer.getByte(offset) & 0xFF;
        final boolean isData = (type & ~FINAL) == (isFragmented ? CONTINUATION : BINARY);
        final boolean isControl = type >= (FINAL | CLOSE) && type <= (FINAL | PONG) && lengthByte < EXTENDED;
        if (lengthByte >= MASKED || !isData && !isControl)
        {
            connection.lose(RefusalCode.FRAME_MALFORMED, "received an unexpected kind of WebSocket frame");
            return 0;
        }
        final int length = payloadLength(buffer, offset);
        if (isData && (lengthByte > EXTENDED || fragmentsLength + length > MESSAGE_BYTES_MAX))
        {
            connection.lose(RefusalCode.FRAME_TOO_LARGE, "received a message above " + MESSAGE_BYTES_MAX + " bytes");
            return 0;
        }
        if (available < header + length)
        {
            return 0;
        }
        onFrame(type, buffer, offset + header, length);
        return header + length;
    }

    private void onFrame(final int type, final DirectBuffer buffer, final int offset, final int length)
    {
        switch (type)
        {
            case FINAL | BINARY -> connection.onMessage(buffer, offset, length);
            case FINAL | PING -> connection.onPing(buffer, offset, length);
            case FINAL | CLOSE -> connection.lose(RefusalCode.NONE, "the session node closed the connection");
            case FINAL | PONG ->
            {
                // A proxy may send a pong as its heartbeat.
            }
            default -> onFragment(type >= FINAL, buffer, offset, length);
        }
    }

    private void onFragment(final boolean isLast, final DirectBuffer buffer, final int offset, final int length)
    {
        fragments.putBytes(fragmentsLength, buffer, offset, length);
        fragmentsLength += length;
        isFragmented = !isLast;
        if (isLast)
        {
            connection.onMessage(fragments, 0, fragmentsLength);
            fragmentsLength = 0;
        }
    }

    private static int payloadLength(final DirectBuffer buffer, final int offset)
    {
        final int length = buffer.getByte(offset + 1) & MASKED - 1;
        return length == EXTENDED ? buffer.getShort(offset + 2, ByteOrder.BIG_ENDIAN) & 0xFFFF : length;
    }
}
