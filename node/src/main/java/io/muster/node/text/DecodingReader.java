package io.muster.node.text;

import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.stream.IntStream;

/** Decodes a file block by block, and normalises its line ends. {@link TextFile} describes the result. */
final class DecodingReader extends Reader
{
    static final int BLOCK_BYTES = 64 << 10;
    private static final char CTRL_Z = '\u001A';
    private static final String BINARY = "it is not plain text, but binary, such as a document or a compressed file";

    private final FileBytes source;
    private final boolean marksUnknown;
    private final ByteBuffer bytes = ByteBuffer.allocate(BLOCK_BYTES).flip();
    private final CharBuffer chars = CharBuffer.allocate(BLOCK_BYTES).flip();

    private CharsetDecoder decoder;
    /** False while all bytes were ASCII, which UTF-8 and Windows-1252 share. */
    private boolean isEncodingKnown;
    private boolean isWestern;
    private boolean isAtEnd;
    private boolean isAfterCtrlZ;
    private char previous = '\n';
    private long line = 1;

    DecodingReader(final FileBytes source, final boolean marksUnknown)
    {
        this.source = source;
        this.marksUnknown = marksUnknown;
    }

    /** Returns the whole text, and closes the file. */
    String readAll()
    {
        try (source)
        {
            final StringBuilder text = new StringBuilder();
            while (!isAtEnd)
            {
                readBlock();
                text.append(chars.array(), 0, chars.limit());
            }
            return text.toString();
        }
    }

    @Override
    public int read(final char[] target, final int offset, final int length)
    {
        while (!chars.hasRemaining() && !isAtEnd)
        {
            readBlock();
        }
        final int count = Math.min(length, chars.remaining());
        chars.get(target, offset, count);
        return count == 0 && length > 0 ? -1 : count;
    }

    private void readBlock()
    {
        final byte[] block = source.next(bytes.compact().remaining());
        isAtEnd = bytes.put(block).hasRemaining();
        bytes.flip();
        if (decoder == null)
        {
            start(block);
        }
        final boolean isValid = decode();
        normalise();
        if (!isValid)
        {
            throw hasZero(block) && !isWide() ? source.unreadable(BINARY, null) : source.malformed(line, isWide() ?
                "the file starts as " + decoder.charset() + ", but does not continue so; save it again as UTF-8" :
                "the text is not UTF-8, and its encoding is ambiguous; save the file as UTF-8");
        }
    }

    private void start(final byte[] block)
    {
        if (new String(block, 0, Math.min(block.length, Long.BYTES), StandardCharsets.US_ASCII).startsWith("{\\rtf"))
        {
            throw source.unreadable("it is Rich Text; save it as plain text", null);
        }
        final Charset revealed = Encodings.ofStart(block);
        isEncodingKnown = revealed != null;
        decoder = (isEncodingKnown ? revealed : StandardCharsets.UTF_8).newDecoder();
    }

    /** Decodes the block. Returns false if {@link #chars} ends before bytes of an unknown encoding. */
    private boolean decode()
    {
        if (isWide())
        {
            // A tool that knows nothing of UTF-16 may have appended a line end or Ctrl-Z as a single byte.
            return decodeWith(decoder) || bytes.remaining() == 1 && TextFile.isSpace((char)(bytes.get() & 0xFF));
        }
        if (!isWestern && decodeWith(decoder))
        {
            isEncodingKnown |= chars.limit() != bytes.position();
            return true;
        }
        if ((isWestern || !isEncodingKnown) && Encodings.isWestern(bytes.rewind()))
        {
            isWestern = true;
            return decodeWith(Encodings.WINDOWS_1252.newDecoder());
        }
        final CodingErrorAction action = marksUnknown ? CodingErrorAction.REPLACE : CodingErrorAction.REPORT;
        return decodeWith((isWestern ? StandardCharsets.US_ASCII : StandardCharsets.UTF_8).newDecoder()
            .onMalformedInput(action));
    }

    private boolean decodeWith(final CharsetDecoder chosen)
    {
        final CoderResult result = chosen.decode(bytes.rewind(), chars.clear(), isAtEnd);
        chars.flip();
        return !result.isError();
    }

    private boolean isWide()
    {
        return !decoder.charset().equals(StandardCharsets.UTF_8);
    }

    private static boolean hasZero(final byte[] block)
    {
        return IntStream.range(0, block.length).anyMatch((i) -> block[i] == 0);
    }

    private void normalise()
    {
        final char[] text = chars.array();
        int length = 0;
        for (int i = 0; i < chars.limit(); i++)
        {
            final char c = text[i];
            if (c == 0)
            {
                throw source.unreadable(BINARY + " (line " + line + " has a zero byte)", null);
            }
            if (isAfterCtrlZ && !TextFile.isSpace(c))
            {
                throw source.malformed(line, "text follows a Ctrl-Z, which marks the end of a file");
            }
            isAfterCtrlZ |= c == CTRL_Z;
            // Files that were joined have a byte order mark at the start of a later line too.
            final boolean isMark = c == '\uFEFF' && (previous == '\n' || previous == '\r' || previous == c);
            if (!isMark && c != CTRL_Z && !(c == '\n' && previous == '\r'))
            {
                text[length++] = c == '\r' ? '\n' : c;
                line += c == '\r' || c == '\n' ? 1 : 0;
            }
            previous = c;
        }
        chars.limit(length);
    }

    @Override
    public void close()
    {
        source.close();
    }
}
