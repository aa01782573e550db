package io.muster.game.report;

import io.muster.game.crash.CrashQueue;
import org.junit.jupiter.api.Test;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class FailureLogTest
{
    @Test
    void shouldLetNoPlayerWriteALineOrControlATerminal()
    {
        final String text = "1\n\tat forged\r\u001b[2J\u2028";
        final Throwable thrown = new NumberFormatException(text).initCause(new IllegalStateException(text));
        thrown.addSuppressed(new IllegalStateException(text));

        final List<String> lines = linesOf(thrown).stream().filter((it) -> it.contains("forged")).toList();

        assertEquals(4, lines.size());
        lines.forEach((it) -> assertTrue(it.endsWith("1\\n\\u0009at forged\\u000d\\u001b[2J\\u2028"), it));
    }

    @Test
    void shouldCutAHugeMessageAndSurviveAMessageThatThrows()
    {
        final Throwable broken = new IllegalStateException()
        {
            @Override
            public String getMessage()
            {
                throw new UnsupportedOperationException();
            }
        };

        assertTrue(linesOf(broken).get(0).endsWith(broken.getClass().getName()));
        assertTrue(linesOf(new Error("x".repeat(1 << 20), broken)).stream().allMatch((it) -> it.length() < 10_000));
    }

    private static List<String> linesOf(final Throwable thrown)
    {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        new HostLog(new PrintStream(bytes, true), Path.of(""), "game-1", new CrashQueue(() -> 0, null, ""))
            .onCallFailed("shop.buy", 1, thrown);
        return bytes.toString().lines().toList();
    }

    @Test
    void shouldPrintOneLinePerFailureAndOneStackTracePerLocation()
    {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        final FailureLog log = new FailureLog(new PrintStream(bytes, true));
        final IllegalStateException cause = new IllegalStateException("thrown on request");
        log.onError(new RuntimeException("instance 1 ended", cause));
        log.onError(new RuntimeException("instance 2 ended", cause));

        final String printed = bytes.toString();
        assertEquals(1, printed.split("instance 1 ended", -1).length - 1);
        assertEquals(1, printed.split("instance 2 ended", -1).length - 1);
        assertEquals(1, printed.split("java.lang.IllegalStateException: thrown on request", -1).length - 1);
    }
}
