package io.muster.benchmarks.calls;

import com.fasterxml.jackson.databind.node.ObjectNode;

import java.io.PrintStream;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * The seconds until the sends of 50 players have run, each from a call of its own.
 *
 * @param spreadS  for 2,000 sends to 50 accounts.
 * @param oneS     for 2,000 sends to one account.
 * @param longS    for 8,000 sends to one account.
 * @param readSMax the longest call of that account meanwhile.
 */
public record SendTimes(double spreadS, double oneS, double longS, double readSMax)
{
    /** A further class for the source of the benchmark's services. */
    static final String SOURCE = """
        @Service class Boss {
            record Hit() { }
            @Callable void hit(Call call, long to) { call.send(to, new Hit()); }
            @On(Hook.TIMER) void onHit(Call call, Hit hit) { call.grant("hits", 1); }
            @Callable boolean take(Call call, int hits) {
                boolean hasAll = call.balance("hits") == hits;
                call.spend("hits", hasAll ? hits : 0);
                return hasAll;
            }
        }
        """;

    private static final int SENDERS = 50;
    private static final int SENDS = 2_000;
    private static final long WAIT_S_MAX = 600;
    private static final long READ_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(50);

    static SendTimes measure(final List<String> endpoints)
    {
        try (CallingPlayers players = new CallingPlayers(endpoints, 2 * SENDERS))
        {
            final LongSummaryStatistics reads = new LongSummaryStatistics();
            // The first run warms up.
            secondsOf(players, SENDS, SENDERS, new LongSummaryStatistics());
            return new SendTimes(secondsOf(players, SENDS, SENDERS, new LongSummaryStatistics()),
                secondsOf(players, SENDS, 1, reads), secondsOf(players, 4 * SENDS, 1, reads), reads.getMax() / 1e9);
        }
    }

    private static double secondsOf(
        final CallingPlayers players, final int sends, final int receivers, final LongSummaryStatistics reads)
    {
        final long startNs = System.nanoTime();
        IntStream.range(0, sends).forEach((i) ->
            players.call(i % SENDERS, "boss.hit", "{\"to\":" + players.accountId(SENDERS + i % receivers) + "}"));
        for (int done = 0; done < receivers;)
        {
            final long readNs = System.nanoTime();
            final long leftS = WAIT_S_MAX - TimeUnit.NANOSECONDS.toSeconds(readNs - startNs);
            final CompletableFuture<String> hasAll =
                players.call(SENDERS + done, "boss.take", "{\"hits\":" + sends / receivers + "}");
            players.pollUntil(leftS, "each send has run once", hasAll::isDone);
            reads.accept(System.nanoTime() - readNs);
            final boolean isDone = Boolean.parseBoolean(hasAll.join());
            players.pollUntil(WAIT_S_MAX, "a pause ends", () -> isDone || System.nanoTime() - readNs >= READ_PAUSE_NS);
            done += isDone ? 1 : 0;
        }
        return (System.nanoTime() - startNs) / 1e9;
    }

    void print(final PrintStream out)
    {
        final String row = "%-30s %10.2f%n";
        out.printf(Locale.ROOT, "%n%-30s %10s%n", "Sends of 50 players", "seconds");
        out.printf(Locale.ROOT, row + row, "2,000 to 50 accounts", spreadS, "2,000 to one account", oneS);
        CallReport.row(out, "ratio", oneS / spreadS);
        out.printf(Locale.ROOT, row + row, "8,000 to one account", longS, "its longest call meanwhile", readSMax);
    }

    void writeTo(final ObjectNode json)
    {
        json.put("count", SENDS).put("spreadS", spreadS).put("oneS", oneS).put("ratio", oneS / spreadS)
            .put("fourfoldS", longS).put("readSMax", readSMax);
    }
}
