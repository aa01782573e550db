package io.muster.bots.bot;

import io.muster.game.bot.BotScript;
import org.HdrHistogram.Histogram;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/** The script that all bots of a run follow, and the figures that only such a run has. Thread-safe. */
public final class BotRun
{
    /** The number of names that a script may measure. */
    static final int MEASURES_MAX = 100;

    private static final int DIGITS = 3;

    /** The durations of the actions with one name. */
    public record Measure(String name, long count, long p50Us, long p99Us)
    {
    }

    final Callable<BotScript> scripts;
    /** By the index of the bot. */
    final List<BotLink> links = new CopyOnWriteArrayList<>();
    private final String name;
    private final Map<String, Histogram> durationsUs = new TreeMap<>();
    private long receivedBytes;
    private long loggedInNs;

    /** @param scripts creates the script of one bot, on the thread of that bot. */
    public BotRun(final String name, final Callable<BotScript> scripts)
    {
        this.name = name;
        this.scripts = scripts;
    }

    public String name()
    {
        return name;
    }

    /** Returns the measures of the script, ordered by name. */
    public synchronized List<Measure> measures()
    {
        return durationsUs.entrySet().stream().map((it) -> new Measure(it.getKey(), it.getValue().getTotalCount(),
            it.getValue().getValueAtPercentile(50), it.getValue().getValueAtPercentile(99))).toList();
    }

    /** Returns the bytes of frames that a player has received in a second, without the framing of its transport. */
    public synchronized long bytesPerPlayerSecond()
    {
        return loggedInNs == 0 ? 0 : Math.round(receivedBytes * (double)TimeUnit.SECONDS.toNanos(1) / loggedInNs);
    }

    /** Adds the traffic of a bot between its start and its logout. */
    public synchronized void addTraffic(final long bytes, final long durationNs)
    {
        receivedBytes += bytes;
        loggedInNs += durationNs;
    }

    synchronized void record(final String measure, final long durationNs)
    {
        if (durationsUs.size() == MEASURES_MAX && !durationsUs.containsKey(measure))
        {
            throw new IllegalArgumentException("a script measures at most " + MEASURES_MAX + " names");
        }
        durationsUs.computeIfAbsent(measure, (same) -> new Histogram(DIGITS))
            .recordValue(TimeUnit.NANOSECONDS.toMicros(durationNs));
    }
}
