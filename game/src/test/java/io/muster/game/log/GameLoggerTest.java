package io.muster.game.log;

import io.muster.game.runner.GameLog;
import io.muster.game.runner.GameLogs;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import static java.lang.System.Logger.Level.DEBUG;
import static java.lang.System.Logger.Level.ERROR;
import static java.lang.System.Logger.Level.INFO;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class GameLoggerTest
{
    private final System.Logger logger = GameLogger.getLogger("games.Hall");
    private final List<String> lines = new ArrayList<>();
    private final GameLog log = (isWarning, line) -> line.lines().forEach(lines::add);

    @Test
    void shouldNotLetAPlayerForgeALineOrControlATerminal()
    {
        final String text = "hi\r\nmuster: M0199 \u001b[2J";

        run(log, () -> logger.log(ERROR, text, new IllegalStateException(text, new Error(text))));

        assertEquals("ERROR Hall: hi\\u000d\\nmuster: M0199 \\u001b[2J", lines.get(0));
        assertTrue(lines.stream().skip(1).allMatch((it) -> it.matches("\t+\\P{Cc}+")), lines::toString);
        assertTrue(lines.stream().anyMatch((it) -> it.startsWith("\tCaused by: java.lang.Error")), lines::toString);
    }

    @Test
    void shouldCutALongMessageAndALongTrace()
    {
        final Error error = new Error();
        error.setStackTrace(
            Collections.nCopies(2 * GameLogger.FRAMES_MAX, error.getStackTrace()[0]).toArray(StackTraceElement[]::new));

        run(log, () -> logger.log(INFO, "x".repeat(1 << 20), error));

        assertEquals("INFO Hall: " + "x".repeat(GameLogger.MESSAGE_CHARS_MAX) + "...", lines.get(0));
        assertEquals(List.of("\t\t..."), lines.subList(2 + GameLogger.FRAMES_MAX, lines.size()));
    }

    @Test
    void shouldPrintAWrongFormatAsItIs()
    {
        run(log, () -> logger.log(INFO, "{} enters", "Ann"));

        assertEquals(List.of("INFO Hall: {} enters"), lines);
    }

    @Test
    void shouldCallTheSameCodeOfAGameWhoseLogIsMuted()
    {
        final AtomicInteger calls = new AtomicInteger();
        final Runnable step = () ->
        {
            logger.log(INFO, () -> "shown " + calls.incrementAndGet());
            logger.log(DEBUG, () -> "hidden " + calls.addAndGet(100));
        };

        run(GameLog.MUTED, step);
        run(log, step);

        assertEquals(List.of("INFO Hall: shown 2"), lines);
    }

    private static void run(final GameLog to, final Runnable step)
    {
        GameLogs.call(to, () ->
        {
            step.run();
            return null;
        });
    }
}
