package io.muster.benchmarks.calls;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.benchmarks.idle.TemporaryServer;
import io.muster.node.error.ErrorCode;
import io.muster.world.sql.LocalPostgres;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** The purchases of a lone player on PostgreSQL, beside those on SQLite. */
record PostgresCalls(CallLoad postgres, CallLoad sqlite)
{
    private static final int WARM_UP_ROUNDS = 16;
    private static final int ROUNDS = 4;
    private static final double RATIO_MAX = 1.5;

    /** Both servers are new, so that they have the same time to compile their code. */
    static PostgresCalls measure(final List<String> settings, final long roundNs)
    {
        try (LocalPostgres database = new LocalPostgres();
            TemporaryServer onPostgres = new TemporaryServer();
            TemporaryServer onSqlite = new TemporaryServer())
        {
            final List<String> withDatabase = new ArrayList<>(settings);
            withDatabase.add("store.url=" + database.createDatabase("calls"));
            withDatabase.add("store.passwordFile=" + database.passwordFile());
            onPostgres.start(withDatabase);
            onSqlite.start(settings);
            try (CallingPlayers first = new CallingPlayers(onPostgres.playerEndpoints(), 1);
                CallingPlayers second = new CallingPlayers(onSqlite.playerEndpoints(), 1))
            {
                return compare(List.of(first, second), roundNs);
            }
        }
    }

    private static PostgresCalls compare(final List<CallingPlayers> players, final long roundNs)
    {
        final List<CallLoad> loads =
            players.stream().map((it) -> new CallLoad(1, (only) -> it.call(0, "shop.buy", "{}"), it::poll)).toList();
        IntStream.range(0, WARM_UP_ROUNDS).forEach((round) -> loads.forEach((it) -> it.run(roundNs)));
        loads.forEach(CallLoad::reset);
        IntStream.range(0, ROUNDS).forEach((round) -> loads.forEach((it) -> it.run(roundNs)));
        for (int i = 0; i < loads.size(); i++)
        {
            if (CallBenchmark.sumOf(players.get(i), 1, "shop.hats", (only) -> "{}") != loads.get(i).purchases)
            {
                throw ErrorCode.BENCH_LEDGER_WRONG.exception("the stored hats differ from the purchases");
            }
        }
        return new PostgresCalls(loads.get(0), loads.get(1));
    }

    void print(final PrintStream out)
    {
        out.printf(Locale.ROOT, "%n%-30s %10s %10s %10s%n", "1 player on a new server", "a second", "p50, ms",
            "p99, ms");
        CallReport.row(out, "SQLite", sqlite);
        CallReport.row(out, "PostgreSQL", postgres);
        out.printf(Locale.ROOT, "%-30s %21.2f %10s   target <= %.1f: %s%n", "ratio", ratio(), "", RATIO_MAX,
            ratio() <= RATIO_MAX ? "met" : "MISSED");
    }

    void writeTo(final ObjectNode json)
    {
        json.put("loneMs", postgres.ms(50)).put("sqliteLoneMs", sqlite.ms(50))
            .put("ratio", ratio()).put("ratioMax", RATIO_MAX);
    }

    private double ratio()
    {
        return Math.round(100 * postgres.ms(50) / sqlite.ms(50)) / 100.0;
    }
}
