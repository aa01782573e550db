package io.muster.node.text;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;

import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * The reader of every text file that people write. A text is UTF-8. The result has no byte order mark, and its lines
 * end with {@code \n}. The file may be a pipe.
 * <p>
 * A method throws a {@link CodedException} with the caller's code, the file and the cause if the file is unreadable,
 * larger than {@code bytesMax}, or not UTF-8.
 */
public final class TextFile
{
    /** The limit for a file that is written by hand, such as settings or keys. */
    public static final int SMALL_BYTES_MAX = 1 << 20;
    /** The JVM puts this character into an argument or a variable for bytes that the locale cannot decode. */
    public static final char UNKNOWN = '\uFFFD';

    private static final String NOT_UTF_8 = ": the text is not UTF-8; save the file as UTF-8";

    private TextFile()
    {
    }

    /** Returns the whole text. */
    public static String read(final Path file, final long bytesMax, final ErrorCode error)
    {
        return decode(file.toString(), bytes(file, Math.toIntExact(bytesMax), error), error);
    }

    /** Returns the bytes of a file that need not be text. */
    public static byte[] bytes(final Path file, final int bytesMax, final ErrorCode error)
    {
        try (InputStream stream = Files.newInputStream(file))
        {
            final byte[] bytes = Files.size(file) > bytesMax ? null : stream.readNBytes(bytesMax);
            if (bytes == null || stream.read() >= 0)
            {
                throw new IOException("it is larger than " +
                    (bytesMax % (1 << 20) == 0 ? (bytesMax >> 20) + " MiB" : (bytesMax >> 10) + " KiB"));
            }
            return bytes;
        }
        catch (final IOException ex)
        {
            throw refusalOf(file, ex, error);
        }
    }

    /** Returns the text of bytes. @param source the name of the bytes in messages. */
    public static String decode(final String source, final byte[] bytes, final ErrorCode error)
    {
        final CharBuffer chars = CharBuffer.allocate(bytes.length);
        final boolean isMalformed = UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes), chars, true).isError();
        final String text = chars.flip().toString().replace("\r\n", "\n").replace('\r', '\n');
        // UTF-16 without a byte order mark can be valid UTF-8, but it has zeros.
        if (isMalformed || text.indexOf(0) >= 0)
        {
            throw error.exception(source + ":" + text.split("\0", 2)[0].split("\n", -1).length + NOT_UTF_8);
        }
        // Files that were joined have a byte order mark at the start of a later line too.
        return text.contains("\uFEFF") ? text.replaceAll("(?m)^\uFEFF+", "") : text;
    }

    /**
     * Opens a file of any size, whose line ends stay as they are. Pass the exceptions of this method and of the reader
     * to {@link #refusalOf}.
     */
    public static Reader open(final Path file) throws IOException
    {
        final Reader reader = Files.newBufferedReader(file);
        try
        {
            reader.mark(2);
            final int first = reader.read();
            if (first == 0 || reader.read() == 0)
            {
                throw new CharacterCodingException();
            }
            reader.reset();
            reader.skip(first == '\uFEFF' ? 1 : 0);
            return reader;
        }
        catch (final IOException ex)
        {
            reader.close();
            throw ex;
        }
    }

    /** Returns the error for a file that could not be read. */
    public static CodedException refusalOf(final Path file, final IOException ex, final ErrorCode error)
    {
        return ex instanceof CharacterCodingException ? error.exception(file + NOT_UTF_8, ex) :
            error.exception("cannot read " + file + ": " + causeOf(file, ex), ex);
    }

    private static String causeOf(final Path file, final IOException ex)
    {
        if (Files.isDirectory(file))
        {
            return "it is a directory";
        }
        if (ex instanceof NoSuchFileException)
        {
            return "there is no such file";
        }
        if (ex instanceof AccessDeniedException)
        {
            return "the user " + System.getProperty("user.name") + " has no permission to read it";
        }
        return ex instanceof FileSystemException failure ? failure.getReason() : ex.getMessage();
    }

    /** Removes the spaces around a text, also no-break and zero-width spaces, which come from web pages. */
    public static String strip(final String text)
    {
        int from = 0;
        int to = text.length();
        while (from < to && isSpace(text.charAt(from)))
        {
            from++;
        }
        while (from < to && isSpace(text.charAt(to - 1)))
        {
            to--;
        }
        return text.substring(from, to);
    }

    static boolean isSpace(final char c)
    {
        return c <= ' ' || Character.isSpaceChar(c) || c == '\u200B' || c == '\uFEFF';
    }
}
