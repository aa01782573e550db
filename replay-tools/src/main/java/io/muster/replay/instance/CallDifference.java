package io.muster.replay.instance;

import io.muster.game.runner.CallResult;
import io.muster.game.runner.Json;
import io.muster.replay.call.CallReplay;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;

/** Describes how two runs of a call differ. Reads, added fields and the words of a refusal by Muster do not count. */
final class CallDifference
{
    private static final int SHOWN_CHARS_MAX = 200;

    private CallDifference()
    {
    }

    static Optional<String> between(final CallResult was, final CallResult now)
    {
        if (was.code().equals(now.code()) && !List.of(CallResult.NONE, CallResult.DECLINED).contains(was.code()))
        {
            return Optional.empty();
        }
        final List<String> gained = new ArrayList<>(linesOf(now));
        final List<String> lost = new ArrayList<>();
        for (final String line : linesOf(was))
        {
            gained.stream().filter((it) -> line.equals(it) || hasSameSubject(line, it) && inLine(line, it).isEmpty())
                .findFirst().ifPresentOrElse(gained::remove, () -> lost.add(line));
        }
        if (lost.isEmpty() && gained.isEmpty())
        {
            return Optional.empty();
        }
        return lost.size() == gained.size() &&
            IntStream.range(0, lost.size()).allMatch((i) -> hasSameSubject(lost.get(i), gained.get(i))) ?
            inLine(lost.get(0), gained.get(0)) :
            Optional.of(change(String.join(", ", lost), String.join(", ", gained)));
    }

    private static List<String> linesOf(final CallResult result)
    {
        return CallReplay.linesOf(result).stream().filter((it) -> !it.startsWith("read ")).toList();
    }

    /** True if two lines are equal up to the JSON at their end. */
    private static boolean hasSameSubject(final String was, final String now)
    {
        final int start = startOfJson(was);
        return start < was.length() && was.regionMatches(0, now, 0, start);
    }

    private static int startOfJson(final String line)
    {
        return (int)line.chars().takeWhile((it) -> it != '{' && it != '[').count();
    }

    private static Optional<String> inLine(final String was, final String now)
    {
        final int start = startOfJson(was);
        try
        {
            return inTree(was.substring(0, start).strip(),
                Json.parse("", was.substring(start)), Json.parse("", now.substring(start)));
        }
        catch (final IllegalArgumentException noJson)
        {
            return Optional.of(change(was, now));
        }
    }

    /** Names the first value that differs. The members with a dollar sign are Muster's marks of a document. */
    private static Optional<String> inTree(final String path, final Object was, final Object now)
    {
        if (was instanceof Map<?, ?> before && now instanceof Map<?, ?> after)
        {
            return before.keySet().stream().filter((name) -> !name.toString().startsWith("$"))
                .flatMap((name) -> inTree(path + "." + name, before.get(name), after.get(name)).stream()).findFirst();
        }
        if (was instanceof List<?> before && now instanceof List<?> after)
        {
            return before.size() != after.size() ?
                Optional.of("the size of " + path + " was " + before.size() + ", now " + after.size()) :
                IntStream.range(0, before.size()).boxed()
                .flatMap((i) -> inTree(path + "[" + i + "]", before.get(i), after.get(i)).stream()).findFirst();
        }
        return Objects.equals(was, now) ? Optional.empty() :
            Optional.of(path + " " + change(Json.print(was), Json.print(now)));
    }

    private static String change(final String was, final String now)
    {
        return "was " + shortened(was) + ", now " + shortened(now);
    }

    static String shortened(final String text)
    {
        return text.isEmpty() ? "nothing" :
            text.length() > SHOWN_CHARS_MAX ? text.substring(0, SHOWN_CHARS_MAX) + "..." : text;
    }
}
