package io.muster.game.host;

import io.muster.codecs.CrashKind;
import io.muster.codecs.ReportCrashDecoder;
import io.muster.codecs.ReportTraceLineDecoder;
import io.muster.game.crash.Crash;
import io.muster.game.crash.CrashQueue;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class CrashSenderTest
{
    private static final List<String> REPORT =
        List.of("template " + ReportCrashDecoder.TEMPLATE_ID, "template " + ReportTraceLineDecoder.TEMPLATE_ID);

    private final FakeMaster master = new FakeMaster();
    private final CrashQueue queue = new CrashQueue(() -> 0, null, "");
    private final CrashSender sender = new CrashSender(queue::poll);

    @BeforeEach
    void crash()
    {
        queue.add(new Crash(7, "chess", 3, CrashKind.THREW, "failed", List.of("at Chess")));
    }

    @Test
    void shouldKeepAReportWhileTheLinkIsFull()
    {
        master.isFull = true;
        assertFalse(sender.send(master));

        master.isFull = false;
        assertTrue(sender.send(master));
        assertEquals(REPORT, master.received);
    }
}
