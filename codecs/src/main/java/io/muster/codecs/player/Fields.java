package io.muster.codecs.player;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.StreamSupport;

/** Checks and copies the values of {@link Messages}. */
final class Fields
{
    private Fields()
    {
    }

    static int within(final int size, final int max, final String name)
    {
        if (size < 0 || size > max)
        {
            throw new IllegalArgumentException(name + " is limited to " + max + ", not " + size);
        }
        return size;
    }

    static String within(final String text, final int bytesMax, final String name)
    {
        within(text.getBytes(StandardCharsets.UTF_8).length, bytesMax, name);
        return text;
    }

    static byte[] bytes(final Consumer<DirectBuffer> wrap)
    {
        final DirectBuffer data = new UnsafeBuffer(0, 0);
        wrap.accept(data);
        final byte[] bytes = new byte[data.capacity()];
        data.getBytes(0, bytes);
        return bytes;
    }

    static <D, E> List<E> list(final Iterable<D> group, final Function<D, E> read)
    {
        return StreamSupport.stream(group.spliterator(), false).map(read).toList();
    }
}
