package io.muster.operations.progress;

import io.muster.node.Await;
import org.junit.jupiter.api.Test;

import java.io.PrintWriter;
import java.io.StringWriter;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class WaitNoticeTest
{
    private final StringWriter err = new StringWriter();

    @Test
    void shouldPrintRepeatedlyWhileTheCallBlocks()
    {
        new WaitNotice(new PrintWriter(err), 1).whileRunning(() -> "master-1 is late",
            () -> Await.until(60, () -> "two lines", () -> err.toString().lines().count() >= 2));

        assertTrue(err.toString().matches("(?s) *\\d+ s  master-1 is late\\R.*"), err::toString);
    }

    @Test
    void shouldPrintNothingForAShortWait()
    {
        assertEquals(7, new WaitNotice(new PrintWriter(err), Integer.MAX_VALUE).during(() -> "late", () -> 7));
        assertEquals("", err.toString());
    }
}
