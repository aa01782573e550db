package io.muster.world.store;

import io.muster.codecs.world.SlotTable;
import io.muster.node.error.ErrorCode;
import io.muster.world.sql.Sql;

import java.math.BigInteger;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** Compares balances with their ledgers while they are written: a few slots of SQL, or one owner, at a time. */
final class LedgerAuditor
{
    private static final int SLOTS_PER_SNAPSHOT = 16;
    private static final int EXAMPLES_MAX = 20;

    private final Map<String, LedgerAudit.AssetTotals> assets = new TreeMap<>();
    private final List<String> examples = new ArrayList<>();
    private final BitSet audited = new BitSet();

    private long owners;
    private long entries;
    private long mismatches;

    private record Holding(long owner, String asset)
    {
    }

    /** Visits the shards in ascending order, so a slot that moves meanwhile is found in a later one. */
    LedgerAudit audit(final List<SqlBackend> shards)
    {
        for (final SqlBackend shard : shards)
        {
            for (int slot = 0; slot < SlotTable.SLOTS; slot += SLOTS_PER_SNAPSHOT)
            {
                final int from = slot;
                shard.database.read((sql) -> auditSlots(sql, shard.number, from));
            }
        }
        if (audited.cardinality() < SlotTable.SLOTS)
        {
            throw ErrorCode.STORE_AWAY.exception("slot " + audited.nextClearBit(0) + " is in no known shard");
        }
        return result(true);
    }

    synchronized LedgerAudit result(final boolean isComplete)
    {
        return new LedgerAudit(owners, entries, assets, mismatches, examples, isComplete);
    }

    /** Adds an owner. Any thread may call this method. @param older the entries that the rows lack. */
    void audit(final long owner, final OwnerRows rows, final Stream<LedgerEntry> older)
    {
        final Map<Holding, LedgerAudit.AssetTotals> holdings = new HashMap<>();
        final AtomicLong count = new AtomicLong();
        Stream.concat(older, rows.ledger.stream()).forEach((entry) ->
        {
            add(holdings, new Holding(owner, entry.asset()), entry.delta(), 0);
            count.incrementAndGet();
        });
        rows.balances.forEach((asset, amount) -> add(holdings, new Holding(owner, asset), 0, amount));
        synchronized (this)
        {
            entries += count.get();
            checkEntries(owner, count.get(), rows.head.entries());
            checkHoldings(holdings);
        }
    }

    private Void auditSlots(final Sql sql, final int shard, final int from) throws SQLException
    {
        final List<Integer> slots = sql.list("SELECT slot FROM store_slots WHERE slot >= ? AND slot < ? AND " +
            "(shard = ? OR is_leaving)", (row) -> row.getInt(1), from, from + SLOTS_PER_SNAPSHOT, shard);
        slots.removeIf(audited::get);
        if (!slots.isEmpty())
        {
            // An erased owner loses its rows a few at a time.
            compare(sql, " WHERE owner IN (SELECT owner FROM store_owners WHERE NOT is_erased AND " +
                StoreSchema.slotIn(slots) + ")");
            slots.forEach(audited::set);
        }
        return null;
    }

    private void compare(final Sql sql, final String where) throws SQLException
    {
        final Map<Holding, LedgerAudit.AssetTotals> holdings = new HashMap<>();
        final Map<Long, Long> counts = new HashMap<>();
        sql.stream("SELECT owner, asset, delta FROM store_ledger" + where, (row) ->
        {
            add(holdings, new Holding(row.getLong(1), row.getString(2)), row.getLong(3), 0);
            counts.merge(row.getLong(1), 1L, Long::sum);
            entries++;
        });
        sql.stream("SELECT owner, asset, amount FROM store_balances" + where,
            (row) -> add(holdings, new Holding(row.getLong(1), row.getString(2)), 0, row.getLong(3)));
        sql.stream("SELECT owner, entries FROM store_owners" + where,
            (row) -> checkEntries(row.getLong(1), counts.getOrDefault(row.getLong(1), 0L), row.getLong(2)));
        checkHoldings(holdings);
    }

    private void checkEntries(final long owner, final long found, final long expected)
    {
        owners++;
        check(found == expected, owner, found + " of " + expected + " entries");
    }

    private void checkHoldings(final Map<Holding, LedgerAudit.AssetTotals> holdings)
    {
        holdings.forEach((holding, totals) ->
        {
            assets.merge(holding.asset, totals, LedgerAudit.AssetTotals::plus);
            check(totals.sum().signum() == 0, holding.owner, totals.held() + " " + holding.asset +
                ", but postings of " + totals.minted().subtract(totals.sunk()));
        });
    }

    private static void add(
        final Map<Holding, LedgerAudit.AssetTotals> holdings, final Holding holding, final long delta, final long held)
    {
        holdings.merge(holding, new LedgerAudit.AssetTotals(BigInteger.valueOf(Math.max(0, delta)),
            BigInteger.valueOf(Math.max(0, -delta)), BigInteger.valueOf(held)), LedgerAudit.AssetTotals::plus);
    }

    private void check(final boolean isRight, final long owner, final String finding)
    {
        if (!isRight && ++mismatches <= EXAMPLES_MAX)
        {
            examples.add("owner " + owner + " has " + finding);
        }
    }
}
