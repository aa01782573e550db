package io.muster.node.capture;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

class CompressedCaptureTest extends CaptureFixture
{
    private static final int MESSAGES = 3_500;

    @BeforeEach
    void captureTwoFiles()
    {
        set.put("capture.compress", "true");
        set.put("capture.roll", "3m");
        open();
        fill(MESSAGES);
        finishAll();
    }

    @Test
    void shouldCompressOnlyClosedFilesAndReadBothForms() throws IOException
    {
        assertEquals(List.of(true, false), compressedFiles());
        assertTrue(Files.size(first()) < 300_000);
        assertEquals(MESSAGES, readAll().size());
    }

    @Test
    void shouldGiveNoNewFileTheNameOfACompressedFile() throws IOException
    {
        CompressedFile.compress(CaptureFileReader.list(dir).get(1));
        nowMs -= 3_600_000;

        open();
        fill(1);
        finishAll();

        assertEquals(List.of(true, true, false), compressedFiles());
        assertEquals(MESSAGES + 1, readAll().size());
    }

    @Test
    void shouldReadAFileOnceThatAKillHasLeftInBothForms() throws IOException
    {
        final Path plain = CaptureFileReader.list(dir).get(1);
        final byte[] bytes = Files.readAllBytes(plain);
        try (CaptureReader listedBefore = new CaptureReader(dir, false))
        {
            CompressedFile.compress(plain);
            assertEquals(MESSAGES, count(listedBefore));
        }
        Files.write(plain, bytes);

        assertEquals(MESSAGES, readAll().size());
    }

    @Test
    void shouldDeleteWhatAKilledCompressionHasLeftWithItsFileOrAtTheNextStart() throws IOException
    {
        final Path ofFirst = Files.createFile(CompressedFile.partialOf(first()));
        final Path ofNoFile = Files.createFile(dir.resolve("19700101-0000.cq4.zip.partial"));
        ClosedCaptures.delete(first());
        assertTrue(Files.notExists(ofFirst));

        set.put("capture.compress", "false");
        open();
        finishAll();

        assertTrue(Files.notExists(ofNoFile));
    }

    @Test
    void shouldReportDamageAndSalvageTheOtherBlocksAndFiles() throws IOException
    {
        final byte[] bytes = Files.readAllBytes(first());
        Arrays.fill(bytes, 2_000, 2_100, (byte)-1);
        Files.write(first(), bytes);
        final int ofOtherBlocks = salvaged();
        assertTrue(ofOtherBlocks > 2 * MESSAGES / 3 && ofOtherBlocks < MESSAGES, ofOtherBlocks + " messages");
    }

    @Test
    void shouldReadACutFileUpToTheCut() throws IOException
    {
        final byte[] bytes = Files.readAllBytes(first());
        Files.write(first(), new byte[0]);
        final int ofSecondFile = salvaged();
        final int ofFirstFile = MESSAGES - ofSecondFile;

        for (int tenths = 1; tenths < 10; tenths++)
        {
            Files.write(first(), Arrays.copyOf(bytes, bytes.length * tenths / 10));
            assertEquals(tenths / 10.0, (salvaged() - ofSecondFile) / (double)ofFirstFile, 0.15);
        }
    }

    @Test
    void shouldReadAFileOfANodeWithoutTheNativeLibrary() throws IOException
    {
        final Path plain = CaptureFileReader.list(dir).get(1);
        try (OutputStream out = Files.newOutputStream(CompressedFile.of(plain)))
        {
            CompressedFile.write(plain, out, false);
        }
        Files.delete(plain);

        assertEquals(MESSAGES, readAll().size());
    }

    private int salvaged()
    {
        try (CaptureReader reader = new CaptureReader(dir, true))
        {
            final int count = count(reader);
            assertNotNull(reader.corruption());
            return count;
        }
    }

    private void finishAll()
    {
        finish();
        CompletableFuture.runAsync(() -> {}, CaptureCompression.THREAD).join();
    }

    private Path first()
    {
        return CaptureFileReader.list(dir).get(0);
    }

    private List<Boolean> compressedFiles()
    {
        return CaptureFileReader.list(dir).stream().map((it) -> it.toString().endsWith(".zip")).toList();
    }
}
