package io.muster.node.text;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;

import java.io.Reader;
import java.nio.file.Path;

/**
 * The reader of every text file that people write.
 * <p>
 * It accepts UTF-8 and UTF-16 with or without a byte order mark, UTF-32 with one, and Windows-1252 if the text looks
 * Western European. The result has no byte order mark and no trailing Ctrl-Z, and its lines end with {@code \n}. The
 * file may be a pipe.
 * <p>
 * Every method throws a {@link CodedException} with the caller's code, the file and the cause if the file is missing,
 * unreadable, a directory, larger than {@code bytesMax}, binary, or in another encoding.
 */
public final class TextFile
{
    /** The limit for a file that is written by hand, such as settings or keys. */
    public static final int SMALL_BYTES_MAX = 1 << 20;
    /** Replaces the bytes of an unknown encoding in the result of {@link #readMarkingUnknown}. */
    public static final char UNKNOWN = '\uFFFD';

    private TextFile()
    {
    }

    /** Returns the whole text. */
    public static String read(final Path file, final long bytesMax, final ErrorCode error)
    {
        return new DecodingReader(new FileBytes(file, bytesMax, error), false).readAll();
    }

    /**
     * Returns the whole text, with {@link #UNKNOWN} for the bytes of an unknown encoding. This suits a format with
     * comments, which may be in any encoding. The caller must refuse the mark everywhere else.
     */
    public static String readMarkingUnknown(final Path file, final long bytesMax, final ErrorCode error)
    {
        return new DecodingReader(new FileBytes(file, bytesMax, error), true).readAll();
    }

    /** Returns a buffered reader that needs the same memory for a file of any size. Each read can refuse the file. */
    public static Reader open(final Path file, final long bytesMax, final ErrorCode error)
    {
        return new DecodingReader(new FileBytes(file, bytesMax, error), false);
    }

    /** Returns the bytes of a file that need not be text. */
    public static byte[] bytes(final Path file, final int bytesMax, final ErrorCode error)
    {
        try (FileBytes source = new FileBytes(file, bytesMax, error))
        {
            return source.next(Integer.MAX_VALUE);
        }
    }

    /** Returns the text of bytes. @param source the name of the bytes in messages. */
    public static String decode(final String source, final byte[] bytes, final ErrorCode error)
    {
        return new DecodingReader(new FileBytes(source, bytes, error), false).readAll();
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
