package io.muster.game.engine;

import io.muster.game.log.LogWriter;
import io.muster.node.log.LogText;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Reads the output of one server, keeps its end, and logs its lines at a limited rate. Thread-safe. */
final class OutputTail
{
    private static final int KEPT_BYTES = 32 << 10;
    /** The size of a pipe. With the pause it limits the rate, so a server that floods only slows itself down. */
    private static final int READ_BYTES = 64 << 10;
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(10);
    /** In each second. The other lines are only kept. */
    private static final int LOGGED_LINES_MAX = 200;
    private static final int LINE_BYTES_MAX = 2_000;
    private static final Pattern COLOURS = Pattern.compile("\u001b\\[[0-9;?]*[A-Za-z]|\r");

    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private final String source;
    private volatile byte[] kept = {};
    private volatile boolean hasEnded;
    private long second;
    private int loggedLines;

    /** @param source names the server in the log. */
    OutputTail(final String source)
    {
        this.source = source;
    }

    /** Reads until the end of the stream. */
    void read(final InputStream output)
    {
        final byte[] bytes = new byte[READ_BYTES];
        try (output)
        {
            for (int length = output.read(bytes); length >= 0; length = output.read(bytes))
            {
                keep(bytes, length);
                log(bytes, length);
                LockSupport.parkNanos(PAUSE_NS);
            }
        }
        catch (final IOException closed)
        {
            // The process has ended.
        }
        finally
        {
            hasEnded = true;
        }
    }

    private void keep(final byte[] bytes, final int length)
    {
        final int added = Math.min(length, KEPT_BYTES);
        final int old = Math.min(kept.length, KEPT_BYTES - added);
        final byte[] tail = Arrays.copyOfRange(kept, kept.length - old, kept.length + added);
        System.arraycopy(bytes, length - added, tail, old, added);
        kept = tail;
    }

    private void log(final byte[] bytes, final int length)
    {
        final long now = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime());
        loggedLines = now == second ? loggedLines : 0;
        second = now;
        for (int i = 0; i < length && loggedLines < LOGGED_LINES_MAX; i++)
        {
            if (bytes[i] == '\n')
            {
                loggedLines++;
                printable(line.toString(UTF_8)).forEach((text) -> LogWriter.addOfServer(source, text));
                line.reset();
            }
            else if (line.size() < LINE_BYTES_MAX)
            {
                line.write(bytes[i]);
            }
        }
    }

    boolean hasEnded()
    {
        return hasEnded;
    }

    /** Returns the last lines that are not blank, fit for a terminal. */
    List<String> lines(final int linesMax)
    {
        final List<String> lines = linesMax == 0 ? List.of() : printable(new String(kept, UTF_8)).toList();
        return lines.subList(Math.max(0, lines.size() - linesMax), lines.size());
    }

    private static Stream<String> printable(final String text)
    {
        return COLOURS.matcher(text).replaceAll("").replace("\t", "    ").lines().filter((it) -> !it.isBlank())
            .map(LogText::lineOf);
    }
}
