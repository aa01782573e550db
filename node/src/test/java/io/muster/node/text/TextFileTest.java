package io.muster.node.text;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class TextFileTest
{
    private static final ErrorCode CODE = ErrorCode.CONFIG_MISSING;
    private static final String TEXT = "# Zo\u00EB \u2013 S\u00E3o Paulo, a\u00E7\u00E3o, 5 \u20AC\na = 1\n";

    @TempDir
    Path dir;

    @Test
    void shouldReadEveryEncodingAndLineEndOfEditors() throws IOException
    {
        for (final String end : List.of("\n", "\r\n", "\r"))
        {
            final String text = TEXT.replace("\n", end);
            for (final String charset : List.of("UTF-8", "UTF-16LE", "UTF-16BE", "windows-1252"))
            {
                assertEquals(TEXT, read(text, charset), charset);
                assertEquals(TEXT, read(text + "\u001A", charset), charset);
                assertEquals(TEXT.strip(), read(text.strip(), charset), charset);
            }
            for (final String charset : List.of("UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"))
            {
                assertEquals(TEXT + TEXT, read("\uFEFF" + text + "\uFEFF" + text, charset), charset);
            }
        }
        assertEquals("", read("", "UTF-8"));
    }

    @Test
    void shouldStreamAcrossTheEndOfABlock() throws IOException
    {
        for (final String charset : List.of("UTF-8", "UTF-16LE", "windows-1252"))
        {
            for (int shift = 0; shift < 5; shift++)
            {
                final String text = "a".repeat(DecodingReader.BLOCK_BYTES - shift) + "\u00E9\r\nb\u20AC";
                final StringWriter copy = new StringWriter();
                try (Reader reader = TextFile.open(write(text, charset), Long.MAX_VALUE, CODE))
                {
                    reader.transferTo(copy);
                }
                assertEquals(text.replace("\r", ""), copy.toString(), charset);
            }
        }
    }

    @Test
    void shouldRefuseOtherCodePagesWithTheLine() throws IOException
    {
        final Map<String, String> words = Map.of("windows-1251", "\u041C\u043E\u0441\u043A\u0432\u0430",
            "GBK", "\u4E2D", "Shift_JIS", "\u30A2\u30A4", "IBM850", "M\u00FCnchen",
            "windows-1250", "Wroc\u0142\u0105w");
        for (final Map.Entry<String, String> word : words.entrySet())
        {
            final Path file = write("a\r\nb " + word.getValue() + "\n", word.getKey());

            assertEquals("M0101 " + file + ":2: the text is not UTF-8, and its encoding is ambiguous; save the file " +
                "as UTF-8", refusalOf(file, 100), word.getKey());
            assertTrue(TextFile.readMarkingUnknown(file, 100, CODE).indexOf(TextFile.UNKNOWN) > 0);
        }
        assertTrue(refusalOf(write("Zo\u00C3\u00AB\nZo\u00EB\n", "ISO-8859-1"), 100).contains(":2: the text is not"));
    }

    @Test
    void shouldNameTheCauseIfAFileIsNoText() throws IOException
    {
        assertEquals("M0101 cannot read " + dir + ": it is a directory", refusalOf(dir, 100));
        assertTrue(refusalOf(dir.resolve("absent"), 100).endsWith("absent: there is no such file"));
        assertTrue(refusalOf(write("a".repeat(1025), "UTF-8"), 1024).endsWith("it is larger than 1 KiB"));
        assertTrue(refusalOf(write("PK\3\4\u00FF\0\0\0", "ISO-8859-1"), 100).contains("binary"));
        assertTrue(refusalOf(write("\0".repeat(64), "UTF-8"), 100).contains("binary"));
        assertTrue(refusalOf(write("{\\rtf1 a}", "UTF-8"), 100).contains("Rich Text"));
        assertTrue(refusalOf(write("a\n\u001Ab", "UTF-8"), 100).contains(":2: text follows a Ctrl-Z"));
    }

    private String read(final String text, final String charset) throws IOException
    {
        final Path file = write(text, charset);
        return TextFile.read(file, Files.size(file), CODE);
    }

    private Path write(final String text, final String charset) throws IOException
    {
        return Files.write(dir.resolve("file"), text.getBytes(charset));
    }

    private static String refusalOf(final Path file, final int bytesMax)
    {
        return assertThrows(CodedException.class, () -> TextFile.read(file, bytesMax, CODE)).getMessage();
    }
}
