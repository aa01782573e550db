package io.muster.world.store;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Compresses a long text for an entry of a list, with gzip. */
public final class PackedText
{
    private PackedText()
    {
    }

    /** Returns a prefix, followed by the compressed text. */
    public static byte[] pack(final String text, final byte... prefix)
    {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.writeBytes(prefix);
        try (OutputStream out = new GZIPOutputStream(bytes))
        {
            out.write(text.getBytes(UTF_8));
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        return bytes.toByteArray();
    }

    /** Returns the text that begins at an offset. */
    public static String unpack(final byte[] bytes, final int offset)
    {
        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(bytes, offset, bytes.length - offset)))
        {
            return new String(in.readAllBytes(), UTF_8);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }
}
