package io.muster.game.crash;

import io.muster.codecs.CrashKind;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.ReportCrashDecoder;
import io.muster.codecs.ReportTraceLineDecoder;
import io.muster.game.runner.GameRunner;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

class CrashQueueTest
{
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final AtomicLong nowNs = new AtomicLong();
    private final CrashQueue queue = new CrashQueue(nowNs::get, Path.of("/data/game-1"), "/games/a.jar, /games/b.jar");

    @Test
    void shouldLeaveRoomForTheCauseOfADeepException()
    {
        final Throwable cause = new ArithmeticException("/ by zero");
        final Throwable thrown = new IllegalStateException("no move", cause);
        thrown.setStackTrace(Collections.nCopies(500, frame("Chess", "search")).toArray(StackTraceElement[]::new));
        cause.setStackTrace(new StackTraceElement[]{
            frame("Chess", "score"), frame(GameRunner.class.getName(), "runTick"), frame("Worker", "run")});

        final List<String> trace = Crash.of(7, "chess", 3, CrashKind.THREW, thrown).trace();

        assertEquals(List.of("    ... 486 more", "Caused by: java.lang.ArithmeticException: / by zero",
            "    at Chess.score(Unknown Source)", "    at io.muster.game.runner.GameRunner.runTick(Unknown Source)",
            "    ... 1 more"), trace.subList(14, trace.size()));
    }

    @Test
    void shouldCutAMessageBetweenCharactersAndRemoveControlCharacters()
    {
        queue.add(new Crash(7, "chess", 3, CrashKind.THREW, "a\n\u001b" + "\u00e9".repeat(500), List.of("at Chess")));

        final List<DirectBuffer> commands = commands();

        final ReportCrashDecoder report = new ReportCrashDecoder().wrapAndApplyHeader(commands.get(0), 0, header);
        assertEquals("a  " + "\u00e9".repeat(122), report.exception());
        assertEquals("/data/game-1", report.capture());
        assertEquals("/games/a.jar,/games/b.jar", report.jars());
        assertEquals("at Chess", new ReportTraceLineDecoder().wrapAndApplyHeader(commands.get(1), 0, header).line());
    }

    @Test
    void shouldLimitTheRateExceptForAFatalCrash()
    {
        for (int id = 1; id <= 1_000; id++)
        {
            queue.add(new Crash(id, "chess", 0, CrashKind.THREW, "", List.of()));
        }
        queue.add(new Crash(1_001, "chess", 0, CrashKind.FATAL, "", List.of()));
        assertEquals(CrashQueue.CRASHES_PER_SECOND_MAX + 1, commands().size());

        nowNs.addAndGet(TimeUnit.SECONDS.toNanos(1));
        queue.add(new Crash(1_002, "chess", 0, CrashKind.THREW, "", List.of()));
        assertEquals(1, commands().size());
    }

    @Test
    void shouldNameTheInstanceOfTheFirstFatalFault()
    {
        final List<Long> ended = new ArrayList<>();
        final FatalFaults faults = new FatalFaults(queue, (thread) -> 42, ended::add);
        final Throwable other = new IllegalStateException();
        assertSame(other, faults.explain(Thread.currentThread(), other));

        final Throwable fatal = faults.explain(Thread.currentThread(), new OutOfMemoryError("Java heap space"));

        assertEquals(ErrorCode.GAME_FATAL, CodedException.of(fatal).error());
        assertTrue(fatal.getMessage().contains("in the game of instance 42"), fatal::getMessage);
        assertSame(fatal, faults.explain(Thread.currentThread(), new InternalError()));
        assertEquals(List.of(42L), ended);
        assertEquals(CrashKind.FATAL, new ReportCrashDecoder().wrapAndApplyHeader(commands().get(0), 0, header).kind());
    }

    private static StackTraceElement frame(final String type, final String method)
    {
        return new StackTraceElement(type, method, null, -1);
    }

    private List<DirectBuffer> commands()
    {
        final List<DirectBuffer> sent = new ArrayList<>();
        Stream.generate(queue::poll).takeWhile(Objects::nonNull).forEach((report) -> report.send(sent::add));
        return sent;
    }
}
