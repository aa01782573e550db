package io.muster.game.report;

import org.junit.jupiter.api.Test;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;

import static org.junit.jupiter.api.Assertions.assertEquals;

class FailureLogTest
{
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
