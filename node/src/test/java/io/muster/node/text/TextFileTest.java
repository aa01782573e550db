package io.muster.node.text;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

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
    void shouldReadUtf8WithAnyLineEndAndByteOrderMarks() throws IOException
    {
        for (final String end : List.of("\n", "\r\n", "\r"))
        {
            final String text = TEXT.replace("\n", end);

            assertEquals(TEXT, read(text, "UTF-8"));
            assertEquals(TEXT + TEXT, read("\uFEFF" + text + "\uFEFF" + text, "UTF-8"));
            assertEquals(text.repeat(1_000), streamed(write("\uFEFF" + text.repeat(1_000), "UTF-8")));
        }
        assertEquals("", read("", "UTF-8"));
        assertEquals("", streamed(write("", "UTF-8")));
        assertEquals("\uFFFD", read("\uFFFD", "UTF-8"));
    }

    @ParameterizedTest
    @CsvSource({"UTF-16, Zoe, 1", "x-UTF-16LE-BOM, Zoe, 1", "UTF-16LE, Zoe, 1", "UTF-16BE, Zoe, 1", "UTF-32, Zoe, 1",
        "windows-1252, Zo\u00EB, 2", "windows-1251, \u041C\u043E\u0441\u043A\u0432\u0430, 2", "GBK, \u4E2D, 2"})
    void shouldRefuseOtherEncodingsWithTheRemedy(final String charset, final String word, final int line)
        throws IOException
    {
        final Path file = write("a\r\nb " + word + "\n", charset);
        final String remedy = ": the text is not UTF-8; save the file as UTF-8";

        assertEquals("M0101 " + file + ":" + line + remedy, refusalOf(file, 100));
        assertEquals("M0101 " + file + remedy,
            TextFile.refusalOf(file, assertThrows(IOException.class, () -> streamed(file)), CODE).getMessage());
    }

    @Test
    void shouldNameTheCauseIfAFileCannotBeRead() throws IOException
    {
        assertEquals("M0101 cannot read " + dir + ": it is a directory", refusalOf(dir, 100));
        assertTrue(refusalOf(dir.resolve("absent"), 100).endsWith("absent: there is no such file"));
        assertTrue(refusalOf(write("a".repeat(1025), "UTF-8"), 1024).endsWith("it is larger than 1 KiB"));
        assertEquals(1024, TextFile.bytes(write("a".repeat(1024), "UTF-8"), 1024, CODE).length);
    }

    private static String streamed(final Path file) throws IOException
    {
        final StringWriter copy = new StringWriter();
        try (Reader reader = TextFile.open(file))
        {
            reader.transferTo(copy);
        }
        return copy.toString();
    }

    private String read(final String text, final String charset) throws IOException
    {
        final Path file = write(text, charset);
        return TextFile.read(file, TextFile.SMALL_BYTES_MAX, CODE);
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
