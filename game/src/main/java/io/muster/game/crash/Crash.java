package io.muster.game.crash;

import io.muster.codecs.CrashKind;
import io.muster.codecs.crash.CrashLimits;
import io.muster.game.runner.GameRunner;
import io.muster.node.log.LogText;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * An instance whose game has failed. It holds texts only, since the methods of an exception may be the game's code.
 *
 * @param gameType  empty if it is unknown.
 * @param tick      0 if it is unknown.
 * @param exception the class and message of the exception.
 * @param trace     the lines of the stack trace below that message, with the causes.
 */
public record Crash(long instanceId, String gameType, long tick, CrashKind kind, String exception, List<String> trace)
{
    /** Further causes of an exception are omitted. */
    private static final int CAUSES_MAX = 3;
    private static final String RUNNER_PACKAGE = GameRunner.class.getPackageName() + ".";

    /** Describes an exception. It and each of its causes get the same share of {@link CrashLimits#LINES_MAX}. */
    public static Crash of(
        final long instanceId, final String gameType, final long tick, final CrashKind kind, final Throwable thrown)
    {
        final List<Throwable> chain =
            Stream.iterate(thrown, Objects::nonNull, Throwable::getCause).limit(1 + CAUSES_MAX).toList();
        final int framesMax = CrashLimits.LINES_MAX / chain.size() - 2;
        final List<String> trace = new ArrayList<>();
        for (int i = 0; i < chain.size(); i++)
        {
            if (i > 0)
            {
                trace.add("Caused by: " + LogText.lineOf(chain.get(i)));
            }
            addFrames(trace, chain.get(i).getStackTrace(), framesMax);
        }
        return new Crash(instanceId, gameType, tick, kind, LogText.lineOf(thrown), trace);
    }

    /** Returns this crash with a further line below its stack trace. */
    public Crash withNote(final String line)
    {
        return new Crash(
            instanceId, gameType, tick, kind, exception, Stream.concat(trace.stream(), Stream.of(line)).toList());
    }

    /** Omits the frames of the node below its call of the game. */
    private static void addFrames(final List<String> trace, final StackTraceElement[] stack, final int framesMax)
    {
        int end = stack.length;
        while (end > 0 && !stack[end - 1].getClassName().startsWith(RUNNER_PACKAGE))
        {
            end--;
        }
        final int shown = Math.min(framesMax, end == 0 ? stack.length : end);
        Stream.of(stack).limit(shown).forEach((frame) -> trace.add("    at " + frame));
        if (shown < stack.length)
        {
            trace.add("    ... " + (stack.length - shown) + " more");
        }
    }
}
