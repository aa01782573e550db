package io.muster.benchmarks.calls;

import com.fasterxml.jackson.databind.node.ObjectNode;

import java.io.PrintStream;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The purchases of an account with thousands of kinds of asset, beside those of a new account. */
record LargeAccountCalls(CallLoad large, CallLoad small)
{
    /** Follows the source of the shop. */
    static final String SOURCE = """
        @Service class Album {
            @Callable int collect(Call call, int first, int count) {
                for (int i = first; i < first + count; i++) { call.grant("card-" + i, 1); }
                return count;
            }
            @Callable int buy(Call call) {
                call.require(call.balance("coins") > 0, "TOO_POOR");
                return new Shop().buy(call);
            }
        }
        """;

    private static final int KINDS = 5_000;
    private static final int GRANTS = 500;
    private static final int ROUNDS = 4;
    private static final long REPLY_S_MAX = 120;

    /** Lets the two accounts buy in turns. The first round is a warm-up. */
    static LargeAccountCalls measure(final List<String> endpoints, final long roundNs)
    {
        try (CallingPlayers players = new CallingPlayers(endpoints, 2))
        {
            for (int first = 0; first < KINDS; first += GRANTS)
            {
                final CompletableFuture<String> call =
                    players.call(0, "album.collect", "{\"first\":" + first + ",\"count\":" + GRANTS + "}");
                players.pollUntil(REPLY_S_MAX, "the cards are granted", call::isDone);
                call.join();
            }
            final List<CallLoad> loads = Stream.of(0, 1).map((index) ->
                new CallLoad(1, (only) -> players.call(index, "album.buy", "{}"), players::poll)).toList();
            loads.forEach((it) -> it.run(roundNs));
            loads.forEach(CallLoad::reset);
            IntStream.range(0, ROUNDS).forEach((round) -> loads.forEach((it) -> it.run(roundNs)));
            return new LargeAccountCalls(loads.get(0), loads.get(1));
        }
    }

    void print(final PrintStream out)
    {
        out.printf(Locale.ROOT, "%n%-30s %10s %10s %10s%n", "Purchases that read a balance", "a second", "p50, ms",
            "p99, ms");
        CallReport.row(out, "a new account", small);
        CallReport.row(out, String.format(Locale.ROOT, "with %,d kinds of asset", KINDS), large);
        CallReport.row(out, "ratio of the costs", small.ratioTo(large));
    }

    void writeTo(final ObjectNode json)
    {
        json.put("kinds", KINDS).put("p50Ms", large.ms(50)).put("newP50Ms", small.ms(50))
            .put("ratio", small.ratioTo(large));
    }
}
