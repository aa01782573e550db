package io.muster.game.log;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;

import static io.muster.game.log.LineBudget.NODE_LINES_MAX;
import static io.muster.game.log.LineBudget.SOURCE_LINES_MAX;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class LogWriterTest
{
    private final BlockingQueue<String> out = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> err = new LinkedBlockingQueue<>();

    @Test
    void shouldDropAndCountAFloodWhileTheOutputIsBlocked() throws InterruptedException
    {
        final CompletableFuture<Void> unblocked = new CompletableFuture<>();
        try (LogWriter writer = LogWriter.ofProcess((line) -> unblocked.thenRun(() -> out.add(line)).join(), err::add))
        {
            writer.start();
            IntStream.range(0, SOURCE_LINES_MAX + 1_500)
                .forEach((tick) -> LogWriter.addOfInstance("hall", 7, tick, false, "INFO Hall: step"));
            LogWriter.addOfInstance("hall", 7, 9, true, "ERROR Hall: no door");
            LogWriter.addOfInstance("hall", 8, 1, false, "INFO Hall: quiet");
            unblocked.complete(null);
        }

        assertEquals("[hall instance=7 tick=9] ERROR Hall: no door", err.take());
        assertEquals("muster: dropped 1,500 log lines of games that log too much; 1,500 of them from [hall instance=7]",
            err.take());
        assertEquals(SOURCE_LINES_MAX + 1, out.size());
        assertTrue(out.contains("[hall instance=8 tick=1] INFO Hall: quiet"));
    }

    @Test
    void shouldPrintTheLinesOfACallOnlyOnRequest() throws InterruptedException
    {
        final CallLog call = new CallLog();
        try (LogWriter writer = LogWriter.ofProcess(out::add, err::add))
        {
            writer.start();
            new CallLog().add(false, "INFO Shop: of a run that is repeated");
            IntStream.range(0, SOURCE_LINES_MAX + 2).forEach((i) -> call.add(false, "INFO Shop: sold"));
            call.print("shop.buy", 5, 99);
        }

        assertTrue(err.take().endsWith("; 2 of them from [shop.buy account=5]"));
        assertEquals(List.of("[shop.buy account=5 call=99] INFO Shop: sold"), out.stream().distinct().toList());
    }

    @Test
    void shouldLimitAllSourcesTogetherUntilTheNextPeriod()
    {
        final LineBudget budget = new LineBudget();

        assertEquals(NODE_LINES_MAX, IntStream.range(0, 20_000).filter((i) -> budget.admits("s" + i, false)).count());
        assertEquals(20_000 - NODE_LINES_MAX, budget.renew().count());
        assertTrue(budget.admits("s19999", false));
        assertEquals(0, budget.renew().count());
    }
}
