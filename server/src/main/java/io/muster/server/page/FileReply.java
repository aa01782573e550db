package io.muster.server.page;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The reply with one file, or with a range of it. The next part is read when the socket has accepted the previous one,
 * so a slow browser occupies one part of memory. Owned by the thread that reads the files.
 */
final class FileReply
{
    private static final int PART_BYTES = 32 << 10;
    private static final Pattern RANGE = Pattern.compile("bytes=(\\d{0,18})-(\\d{0,18})");

    private final Function<HttpObject, ChannelFuture> out;
    private final Executor reader;

    private FileChannel file;
    private long position;
    private long end;

    FileReply(final Function<HttpObject, ChannelFuture> out, final Executor reader)
    {
        this.out = out;
        this.reader = reader;
    }

    /**
     * @param head has all headers but the tag and those of the length.
     * @throws IOException if the file cannot be opened. Then nothing was sent.
     */
    void send(final PageRequest request, final HttpResponse head, final Path path, final String tag) throws IOException
    {
        head.headers().set(HttpHeaderNames.ETAG, tag);
        if (request.hasTag(tag))
        {
            head.setStatus(HttpResponseStatus.NOT_MODIFIED);
        }
        else
        {
            end = Files.size(path);
            if (request.http().headers().get(HttpHeaderNames.IF_RANGE, tag).equals(tag))
            {
                selectRange(request.header(HttpHeaderNames.RANGE), head);
            }
            HttpUtil.setContentLength(head, end - position);
        }
        if (position == end || request.http().method().equals(HttpMethod.HEAD))
        {
            out.apply(new DefaultFullHttpResponse(head.protocolVersion(), head.status(),
                Unpooled.EMPTY_BUFFER, head.headers(), EmptyHttpHeaders.INSTANCE));
            return;
        }
        file = FileChannel.open(path, StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS);
        sendAndContinue(head);
    }

    /** Safari plays sound and video only from ranges. Any other form than one valid range gets the whole file. */
    private void selectRange(final String header, final HttpResponse head)
    {
        final Matcher range = RANGE.matcher(header);
        if (!range.matches() || range.group(1).isEmpty() && range.group(2).isEmpty())
        {
            return;
        }
        final long size = end;
        final long last = range.group(2).isEmpty() ? size : Long.parseLong(range.group(2));
        final long from = range.group(1).isEmpty() ? Math.max(0, size - last) : Long.parseLong(range.group(1));
        final long to = range.group(1).isEmpty() ? size : Math.min(size, last + 1);
        if (from < to)
        {
            position = from;
            end = to;
            head.setStatus(HttpResponseStatus.PARTIAL_CONTENT).headers()
                .set(HttpHeaderNames.CONTENT_RANGE, "bytes " + from + "-" + (to - 1) + "/" + size);
        }
    }

    private void sendAndContinue(final HttpObject part)
    {
        final boolean isLast = position == end;
        out.apply(part)
            .addListener((sent) -> reader.execute(sent.isSuccess() && !isLast ? this::sendNext : this::close));
    }

    /** The last bytes also end the reply, since the browser may send its next request as soon as it has them. */
    private void sendNext()
    {
        try
        {
            final ByteBuffer part = ByteBuffer.allocate((int)Math.min(PART_BYTES, end - position));
            if (file.read(part, position) > 0)
            {
                position += part.position();
                final ByteBuf bytes = Unpooled.wrappedBuffer(part.flip());
                sendAndContinue(position == end ? new DefaultLastHttpContent(bytes) : new DefaultHttpContent(bytes));
                return;
            }
        }
        catch (final IOException ignore)
        {
            // As for a file that has become shorter: the reply stays incomplete, and its connection times out.
        }
        close();
    }

    private void close()
    {
        CloseHelper.quietClose(file);
    }
}
