package io.muster.benchmarks.calls;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.benchmarks.idle.TemporaryServer;
import io.muster.world.sql.LocalPostgres;

import java.io.IOException;
import java.io.PrintStream;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Purchases on PostgreSQL, through {@code muster serve} and through {@link PlainShop} on the same database server. */
record PostgresCalls(CallLoad muster, CallLoad plain, CallLoad lone, CallLoad plainLone)
{
    static PostgresCalls measure(final List<String> settings, final CallBenchmark benchmark)
        throws IOException, SQLException
    {
        try (LocalPostgres database = new LocalPostgres();
            TemporaryServer server = new TemporaryServer();
            PlainShop shop = PlainShop.on(database))
        {
            final List<String> withDatabase = new ArrayList<>(settings);
            withDatabase.add("store.url=" + database.createDatabase("calls"));
            withDatabase.add("store.passwordFile=" + database.passwordFile());
            server.start(withDatabase);
            final List<CallLoad> loads = benchmark.compare(server.playerEndpoints(), shop, false);
            return new PostgresCalls(loads.get(0), loads.get(1), loads.get(2), loads.get(3));
        }
    }

    void print(final PrintStream out)
    {
        out.printf(Locale.ROOT, "%n%-30s %10s %10s %10s%n", "Purchases on PostgreSQL", "a second", "p50, ms",
            "p99, ms");
        CallReport.row(out, CallBenchmark.PLAYERS + " players, muster serve", muster);
        CallReport.row(out, CallBenchmark.PLAYERS + " players, plain handler", plain);
        CallReport.row(out, "ratio", muster.ratioTo(plain));
        CallReport.row(out, "1 player, muster serve", lone);
        CallReport.row(out, "1 player, plain handler", plainLone);
    }

    void writeTo(final ObjectNode json)
    {
        json.put("perSecond", Math.round(muster.perSecond())).put("plainPerSecond", Math.round(plain.perSecond()))
            .put("playersRatio", muster.ratioTo(plain)).put("p99Ms", muster.ms(99)).put("plainP99Ms", plain.ms(99))
            .put("loneMs", lone.ms(50)).put("plainLoneMs", plainLone.ms(50));
    }
}
