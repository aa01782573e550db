package io.muster.operations.host;

import io.muster.node.log.NodeLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A year of logs and of the audit stays within the limits, and the audit names whatever was deleted. */
class HostFilesTest
{
    private static final int DAYS = 365;
    private static final long BYTES_MAX = 4_000;

    @TempDir
    private Path dir;

    @Test
    void shouldKeepTheLatestLinesOfAProcessThatHasItsLogOpen() throws IOException
    {
        final Path log = dir.resolve("game-1.log");
        final StringBuilder written = new StringBuilder();
        try (HostLogs logs = logsOfGame(); OutputStream process = new FileOutputStream(log.toFile(), true))
        {
            for (int day = 1; day <= DAYS; day++)
            {
                final String lines = ("day " + day + "\n").repeat(10);
                written.append(lines);
                process.write(lines.getBytes(StandardCharsets.UTF_8));
                logs.rotateFull();
            }
        }

        final String kept = keptOf(log, HostLogs.OLDER_MAX);
        assertTrue(written.toString().endsWith(kept) && kept.length() >= HostLogs.OLDER_MAX * BYTES_MAX);
        assertEquals(written.length() - kept.length(), deletedBytes(Files.readString(dir.resolve("host-audit.jsonl"))));
    }

    @Test
    void shouldStillFindTheLastErrorAfterARotation() throws IOException
    {
        final Path log = Files.writeString(dir.resolve("game-1.log"),
            "output\n".repeat(1_000) + NodeLog.withTime("muster: M0120 the driver is gone\n"));
        try (HostLogs logs = logsOfGame())
        {
            logs.rotateFull();
        }

        assertEquals(0, Files.size(log));
        assertEquals("M0120 the driver is gone", ProcessFiles.lastError(log));
    }

    @Test
    void shouldRecordInTheAuditWhatTheAuditHasLost() throws IOException
    {
        final HostAudit audit = new HostAudit(dir, new LogRotation(BYTES_MAX, 2));
        for (int day = 1; day <= DAYS; day += 2)
        {
            audit.done("game-1", "day " + day);
        }

        final String kept = keptOf(dir.resolve("host-audit.jsonl"), 2);
        final List<Integer> days =
            Pattern.compile("day (\\d+)").matcher(kept).results().map((it) -> Integer.valueOf(it.group(1))).toList();
        assertEquals(IntStream.iterate(days.get(0), (day) -> day <= DAYS, (day) -> day + 2).boxed().toList(), days);
        assertTrue(Files.readAllLines(dir.resolve("host-audit.jsonl")).get(0).contains("deleted host-audit.jsonl.2"));
    }

    private HostLogs logsOfGame()
    {
        return new HostLogs(new HostSettings("127.0.0.1", 1, "", "", dir.toString(), BYTES_MAX, null, Map.of(), null),
            List.of("game-1"), new HostAudit(dir));
    }

    /** Returns the text of a file and its older ones, and checks the limits. */
    private static String keptOf(final Path file, final int olderMax) throws IOException
    {
        assertFalse(Files.exists(LogRotation.older(file, olderMax + 1)));
        final StringBuilder kept = new StringBuilder();
        for (int number = olderMax; number >= 0; number--)
        {
            final String text = Files.readString(number == 0 ? file : LogRotation.older(file, number));
            assertTrue(text.length() < BYTES_MAX + 200, "file " + number);
            kept.append(text);
        }
        return kept.toString();
    }

    private static long deletedBytes(final String audit)
    {
        return Pattern.compile("deleted \\S+ with (\\d+) bytes").matcher(audit).results()
            .mapToLong((match) -> Long.parseLong(match.group(1))).sum();
    }
}
