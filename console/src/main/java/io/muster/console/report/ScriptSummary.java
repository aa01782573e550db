package io.muster.console.report;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.bots.bot.BotRun;

import java.util.Locale;
import java.util.stream.Collectors;

/** The figures of a run with a bot script, as text and as JSON. */
public final class ScriptSummary
{
    private static final double US_PER_MS = 1_000.0;

    private ScriptSummary()
    {
    }

    /** Returns whole lines. */
    public static String textOf(final BotRun run)
    {
        return String.format(Locale.ROOT, "A player has received %,d bytes a second.%n", run.bytesPerPlayerSecond()) +
            measuresOf(run);
    }

    /** Returns a line for each measure of the script. */
    public static String measuresOf(final BotRun run)
    {
        return run.measures().stream().map((it) -> String.format(Locale.ROOT,
            "Time of \"%s\": %,.1f ms (median), %,.1f ms (p99), %,d times.%n",
            it.name(), it.p50Us() / US_PER_MS, it.p99Us() / US_PER_MS, it.count())).collect(Collectors.joining());
    }

    public static void addTo(final ObjectNode json, final BotRun run)
    {
        addMeasuresTo(json.put("bytesPerPlayerSecond", run.bytesPerPlayerSecond()), run);
    }

    public static void addMeasuresTo(final ObjectNode json, final BotRun run)
    {
        final ObjectNode measures = json.putObject("measures");
        run.measures().forEach((it) ->
            measures.putObject(it.name()).put("count", it.count()).put("p50Us", it.p50Us()).put("p99Us", it.p99Us()));
    }
}
