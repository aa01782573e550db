package io.muster.world.store;

import io.muster.codecs.world.SlotTable;
import io.muster.node.error.ErrorCode;
import io.muster.world.sql.Sql;

import java.math.BigInteger;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Compares the balances of SQL shards with their ledgers while they are written, a few slots in each snapshot. */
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
        return new LedgerAudit(owners, entries, assets, mismatches, examples);
    }

    private Void auditSlots(final Sql sql, final int shard, final int from) throws SQLException
    {
        final List<Integer> slots = sql.list("SELECT slot FROM store_slots WHERE slot >= ? AND slot < ? AND " +
            "(shard = ? OR is_leaving)", (row) -> row.getInt(1), from, from + SLOTS_PER_SNAPSHOT, shard);
        slots.removeIf(audited::get);
        if (!slots.isEmpty())
        {
            compare(sql, " WHERE " + StoreSchema.ownersIn(slots));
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
            add(holdings, row, Math.max(0, row.getLong(3)), Math.max(0, -row.getLong(3)), 0);
            counts.merge(row.getLong(1), 1L, Long::sum);
            entries++;
        });
        sql.stream("SELECT owner, asset, amount FROM store_balances" + where,
            (row) -> add(holdings, row, 0, 0, row.getLong(3)));
        sql.stream("SELECT owner, entries FROM store_owners" + where + " AND NOT is_erased", (row) ->
        {
            owners++;
            final long count = counts.getOrDefault(row.getLong(1), 0L);
            check(count == row.getLong(2), row.getLong(1), count + " of " + row.getLong(2) + " entries");
        });
        holdings.forEach((holding, totals) ->
        {
            assets.merge(holding.asset, totals, LedgerAudit.AssetTotals::plus);
            check(totals.sum().signum() == 0, holding.owner, totals.held() + " " + holding.asset +
                ", but postings of " + totals.minted().subtract(totals.sunk()));
        });
    }

    private static void add(
        final Map<Holding, LedgerAudit.AssetTotals> holdings,
        final ResultSet row,
        final long minted,
        final long sunk,
        final long held) throws SQLException
    {
        holdings.merge(new Holding(row.getLong(1), row.getString(2)), new LedgerAudit.AssetTotals(
            BigInteger.valueOf(minted), BigInteger.valueOf(sunk), BigInteger.valueOf(held)),
            LedgerAudit.AssetTotals::plus);
    }

    private void check(final boolean isRight, final long owner, final String finding)
    {
        if (!isRight && ++mismatches <= EXAMPLES_MAX)
        {
            examples.add("owner " + owner + " has " + finding);
        }
    }
}
