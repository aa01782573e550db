package io.muster.console.report;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.bots.account.CoinCounts;
import io.muster.node.Await;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.ProcessKind;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

import static io.muster.node.text.PlainJson.JSON;

/**
 * Adds up the ledger of a store that only the simulated players have used. A player compares its own balance before it
 * logs out; this check also finds a grant that arrived a second time after that.
 *
 * @param summary  a line about the ledger.
 * @param failures one sentence each.
 */
public record LedgerCheck(String summary, List<String> failures)
{
    private static final long SPOOLS_EMPTY_MS = 30_000;

    /** Waits until the spools are empty, and lets a world node add up the ledger. */
    public static LedgerCheck of(final LocalCluster cluster, final CoinCounts coins)
    {
        if (!Await.within(SPOOLS_EMPTY_MS, () -> spooledWrites(cluster) == 0))
        {
            return new LedgerCheck("", List.of(spooledWrites(cluster) + " writes stay in the spools"));
        }
        return cluster.nodes(ProcessKind.WORLD).stream()
            .flatMap((node) -> cluster.command(node, "/store/audit").stream()).findFirst()
            .map((audit) -> of(parse(audit), coins))
            .orElse(new LedgerCheck("", List.of("no world node has added up the ledger")));
    }

    /** Returns the number of writes that wait in the spools of all game nodes. */
    public static long spooledWrites(final LocalCluster cluster)
    {
        return cluster.nodes(ProcessKind.GAME).stream().flatMap((node) -> cluster.status(node).stream())
            .mapToLong((status) -> status.number("spool_writes")).sum();
    }

    static LedgerCheck of(final JsonNode audit, final CoinCounts coins)
    {
        final long minted = audit.at("/assets/coins/minted").asLong();
        final long held = audit.at("/assets/coins/held").asLong();
        final long mismatches = audit.path("mismatches").asLong();
        final List<String> failures = new ArrayList<>();
        if (mismatches != 0)
        {
            failures.add(mismatches + " balances differ from their ledger: " + audit.path("examples"));
        }
        // A player without a balance cannot settle its coins in doubt. The players' verdict reports that player.
        if (minted != coins.granted() && coins.unchecked() == 0)
        {
            failures.add("the ledger has granted " + minted + " coins, but the players have earned " + coins.granted());
        }
        return new LedgerCheck(String.format(Locale.ROOT, "The ledger has %,d entries: %,d coins granted, %,d held.%n",
            audit.path("entries").asLong(), minted, held), failures);
    }

    private static JsonNode parse(final String json)
    {
        try
        {
            return JSON.readTree(json);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }
}
