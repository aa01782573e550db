package io.muster.node.version;

import io.muster.node.error.ErrorCode;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/**
 * Some bytes of a content on their way to a master. A request has several parts, and its reply has a number for each:
 * the offset at which the master needs the next part, or {@link #WHOLE}. So a part without bytes is a query.
 */
public record PagePart(PageContent content, int offset, byte[] bytes)
{
    /** The reply for a content that is stored. As an unsigned number it is above each offset. */
    public static final int WHOLE = -1;

    /** The length of a request. A query for all files of a page fits. */
    public static final int REQUEST_BYTES_MAX = 3 << 20;

    private static final int HASH_BYTES = 32;
    private static final int HEADER_BYTES = HASH_BYTES + 3 * Integer.BYTES;

    /** Returns a query for each content. */
    public static List<PagePart> queriesOf(final List<PageContent> contents)
    {
        final byte[] none = {};
        return contents.stream().map((content) -> new PagePart(content, 0, none)).toList();
    }

    /** Returns a request. Each part has the hash, the length, the offset and the number of its bytes before them. */
    public static byte[] encode(final List<PagePart> parts)
    {
        final ByteBuffer out =
            ByteBuffer.allocate(parts.stream().mapToInt((it) -> HEADER_BYTES + it.bytes.length).sum());
        parts.forEach((part) -> out.put(HexFormat.of().parseHex(part.content.hash())).putInt(part.content.length())
            .putInt(part.offset).putInt(part.bytes.length).put(part.bytes));
        return out.array();
    }

    /** Reads a request. @throws CodedException API_REQUEST_INVALID. */
    public static List<PagePart> decode(final byte[] request)
    {
        final List<PagePart> parts = new ArrayList<>();
        for (final ByteBuffer in = ByteBuffer.wrap(request); in.hasRemaining();)
        {
            require(in.remaining() >= HEADER_BYTES, parts.size());
            final PageContent content = new PageContent(HexFormat.of().formatHex(next(in, HASH_BYTES)), in.getInt());
            final int offset = in.getInt();
            final int count = in.getInt();
            require(offset >= 0 && count >= 0 && count <= in.remaining() &&
                (long)offset + count <= content.length() && content.length() <= PageIndex.BYTES_MAX, parts.size());
            parts.add(new PagePart(content, offset, next(in, count)));
        }
        return parts;
    }

    private static byte[] next(final ByteBuffer in, final int count)
    {
        final byte[] bytes = new byte[count];
        in.get(bytes);
        return bytes;
    }

    private static void require(final boolean isValid, final int index)
    {
        if (!isValid)
        {
            throw ErrorCode.API_REQUEST_INVALID.exception(
                "part " + (index + 1) + " is cut off, or its length or its offset is not valid");
        }
    }
}
