package io.muster.master.engine.leaderboard;

import io.muster.codecs.CellKind;
import io.muster.codecs.Cells;
import io.muster.codecs.ClusterSetting;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.ReportScoreDecoder;
import io.muster.codecs.RestoreScoreDecoder;
import io.muster.codecs.ScoreOperator;
import io.muster.codecs.ScoreRecordDecoder;
import io.muster.codecs.leaderboard.LeaderboardLimits;
import io.muster.master.engine.index.IndexDefinition;
import io.muster.master.engine.index.RankIndex;
import io.muster.master.engine.index.tree.SortedCursor;
import io.muster.master.engine.index.tree.SortedTree;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.ResultColumn;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.TableDefinition;
import io.muster.master.engine.table.Tables;

/**
 * The entries of all seasons, by account and by rank. An entry and a season are identified by their slots. The entry of
 * a banned account is withheld: it keeps its key in a second ranking of its season, which no query reads.
 */
final class ScoreDirectory
{
    /** The id of an entry has its ranking above the id of its account. */
    private static final int ACCOUNT_BITS = 53;

    private static final TableDefinition SCORES =
        new TableDefinition("scores", ScoreRecordDecoder.TEMPLATE_ID, ScoreRecordDecoder.BLOCK_LENGTH)
            .limit(ClusterSetting.SCORES_MAX)
            .recordBytes(120)
            .firstLevel(FeatureLevel.WORLD);

    private static final Field ID = SCORES.id("id", ScoreRecordDecoder.entryIdEncodingOffset(), Long.BYTES);

    static final Field ACCOUNT = SCORES.number("account", ScoreRecordDecoder.accountIdEncodingOffset(), Long.BYTES);
    static final Field TIME_MS = SCORES.number("time-ms", ScoreRecordDecoder.timeMsEncodingOffset(), Long.BYTES);
    static final Field INSTANCE = SCORES.number("instance", ScoreRecordDecoder.instanceIdEncodingOffset(), Long.BYTES);
    static final Field TICK = SCORES.number("tick", ScoreRecordDecoder.tickEncodingOffset(), Integer.BYTES);
    static final Field KEY_HIGH = SCORES.internal("key-high", ScoreRecordDecoder.keyHighEncodingOffset(), Long.BYTES);
    static final Field KEY_LOW = SCORES.internal("key-low", ScoreRecordDecoder.keyLowEncodingOffset(), Long.BYTES);

    private static final Field RANKING =
        SCORES.internal("ranking", ScoreRecordDecoder.rankingEncodingOffset(), Short.BYTES);
    private static final IndexDefinition BY_RANK = SCORES.ranked(RANKING, KEY_HIGH, KEY_LOW);

    final Slab slab;

    private final SortedCursor cursor = new SortedCursor();
    private final Table table;
    private final RankIndex byRank;
    private final SeasonDirectory seasons;

    ScoreDirectory(final Tables tables, final SeasonDirectory seasons)
    {
        table = tables.add(SCORES);
        slab = table.slab();
        byRank = (RankIndex)table.index(BY_RANK.kind(), RANKING);
        this.seasons = seasons;
        showColumns();
    }

    private void showColumns()
    {
        table.show(new ResultColumn("board", CellKind.KEYWORD, Long.BYTES, Long.BYTES, ID,
            (into, index, entry, nowMs) ->
                Cells.putNumber(into, index, seasons.slab.get(seasonOf(entry), SeasonDirectory.BOARD), Long.BYTES)));
        table.show(ResultColumn.number(
            "season", Integer.BYTES, (entry, nowMs) -> seasons.slab.get(seasonOf(entry), SeasonDirectory.NUMBER)));
        table.show(ResultColumn.number("rank", Integer.BYTES, (entry, nowMs) -> rank(entry)));
        table.show(ResultColumn.number("value", Long.BYTES, (entry, nowMs) -> value(entry)));
        table.show(ResultColumn.number("sub-value", Integer.BYTES, (entry, nowMs) -> subValue(entry)));
        seasons.table.show(ResultColumn.number("entries", Integer.BYTES, (season, nowMs) -> ranks(season).count()));
    }

    static boolean isAccount(final long accountId)
    {
        return accountId > 0 && accountId >>> ACCOUNT_BITS == 0;
    }

    /** Returns the entry of an account, or {@link Slab#NONE}. */
    int find(final int season, final long accountId)
    {
        return isAccount(accountId) ? table.find(idOf(season, accountId)) : Slab.NONE;
    }

    /** Returns the entry of an account unless it is withheld, or {@link Slab#NONE}. */
    int findRanked(final int season, final long accountId)
    {
        final int entry = find(season, accountId);

        return entry == Slab.NONE || isWithheld(entry) ? Slab.NONE : entry;
    }

    /** Takes the entry of an account out of the ranks or puts it back, if there is an entry. */
    void setWithheld(final int season, final long accountId, final boolean isWithheld)
    {
        final int entry = find(season, accountId);
        if (entry != Slab.NONE)
        {
            table.put(entry, RANKING, season + 1 + (isWithheld ? SeasonDirectory.SEASONS_MAX : 0));
        }
    }

    private boolean isWithheld(final int entry)
    {
        return slab.get(entry, RANKING) > SeasonDirectory.SEASONS_MAX;
    }

    private static long idOf(final int season, final long accountId)
    {
        return season + 1L << ACCOUNT_BITS | accountId;
    }

    /** Applies a score to the entry of its account. Returns the reason for a refusal, or NONE. */
    RefusalCode apply(final int season, final long operator, final ReportScoreDecoder score, final long timestampMs)
    {
        final int entry = find(season, score.accountId());
        final boolean isSum = entry != Slab.NONE && operator == ScoreOperator.SUM.value();
        final long value = score.value() + (isSum ? value(entry) : 0);
        final long subValue = (long)score.subValue() + (isSum ? subValue(entry) : 0);
        final long sequence = seasons.slab.get(season, SeasonDirectory.SEQUENCE) + 1;
        if (!LeaderboardLimits.isValue(score.value()) || !LeaderboardLimits.isValue(value) || subValue != (int)subValue)
        {
            return RefusalCode.SCORE_OUT_OF_RANGE;
        }
        if (entry == Slab.NONE && slab.isFull() || sequence > RankKey.SEQUENCE_MAX)
        {
            return RefusalCode.SCORES_FULL;
        }

        final RankKey key = seasons.keyOf(season);
        final long high = key.high(value, (int)subValue);
        final long low = key.low((int)subValue, sequence);
        if (entry == Slab.NONE)
        {
            setOrigin(add(season, score.accountId(), high, low), score, timestampMs);
        }
        else if (operator == ScoreOperator.BEST.value() ?
            RankKey.isBefore(high, low, slab.get(entry, KEY_HIGH), slab.get(entry, KEY_LOW)) :
            value != value(entry) || subValue != subValue(entry) ||
            operator == ScoreOperator.LAST.value() && seasons.parkedOf(season) > 0)
        {
            table.put(entry, KEY_HIGH, high, KEY_LOW, low);
            setOrigin(entry, score, timestampMs);
        }
        seasons.slab.put(season, SeasonDirectory.SEQUENCE, sequence);
        return RefusalCode.NONE;
    }

    /**
     * Combines a parked score with the entry of its account, which must exist or have room. The sequences decide, so
     * the result does not depend on the order of the calls.
     */
    RefusalCode restore(final int season, final RestoreScoreDecoder score)
    {
        int entry = find(season, score.accountId());
        final long operator = seasons.operatorOf(season);
        final boolean isSum = entry != Slab.NONE && operator == ScoreOperator.SUM.value();
        final long value = score.value() + (isSum ? value(entry) : 0);
        final long subValue = (long)score.subValue() + (isSum ? subValue(entry) : 0);
        if (!LeaderboardLimits.isValue(score.value()) || !LeaderboardLimits.isValue(value) || subValue != (int)subValue)
        {
            return RefusalCode.SCORE_OUT_OF_RANGE;
        }

        final boolean isLater = entry == Slab.NONE || score.sequence() > sequence(entry);
        final RankKey key = seasons.keyOf(season);
        final long high = key.high(value, (int)subValue);
        final long low = key.low((int)subValue, isSum && !isLater ? sequence(entry) : score.sequence());
        final boolean isOrigin = entry != Slab.NONE && operator == ScoreOperator.BEST.value() ?
            RankKey.isBefore(high, low, slab.get(entry, KEY_HIGH), slab.get(entry, KEY_LOW)) : isLater;
        if (entry == Slab.NONE)
        {
            entry = add(season, score.accountId(), high, unusedLow(season, high, low));
        }
        else if (isSum || isOrigin)
        {
            table.put(entry, KEY_HIGH, high, KEY_LOW, unusedLow(season, high, low));
        }
        if (isOrigin)
        {
            slab.put(entry, TIME_MS, score.timeMs());
            slab.put(entry, INSTANCE, score.instanceId());
            slab.put(entry, TICK, score.tick());
        }
        return RefusalCode.NONE;
    }

    /** Keys must be unique. After the masters were restored from a backup, a parked sequence may be in use again. */
    private long unusedLow(final int season, final long high, final long low)
    {
        final long last = seasons.slab.get(season, SeasonDirectory.SEQUENCE);
        if (RankKey.sequence(low) <= last && !hasKey(ranks(season), high, low) && !hasKey(withheld(season), high, low))
        {
            return low;
        }
        seasons.slab.put(season, SeasonDirectory.SEQUENCE, last + 1);
        return low - RankKey.sequence(low) + last + 1;
    }

    private static boolean hasKey(final SortedTree tree, final long high, final long low)
    {
        return tree.rank(high, low + 1) != tree.rank(high, low);
    }

    /** Gives the slot of an entry to a new entry. This works also in a table that is beyond a lowered limit. */
    void replace(final int entry, final int season, final ReportScoreDecoder score, final long timestampMs)
    {
        final RankKey key = seasons.keyOf(season);
        table.remove(entry);
        slab.allocateAt(entry);
        fill(entry, season, score.accountId(), key.high(score.value(), score.subValue()),
            key.low(score.subValue(), seasons.slab.get(season, SeasonDirectory.SEQUENCE)));
        setOrigin(entry, score, timestampMs);
    }

    /** Returns the last entry of a season that has entries. */
    int last(final int season)
    {
        cursor.seekRank(ranks(season), ranks(season).count() - 1);
        return cursor.slot();
    }

    long sequence(final int entry)
    {
        return RankKey.sequence(slab.get(entry, KEY_LOW));
    }

    private int add(final int season, final long accountId, final long high, final long low)
    {
        return fill(table.allocate(), season, accountId, high, low);
    }

    private int fill(final int entry, final int season, final long accountId, final long high, final long low)
    {
        slab.put(entry, ID, idOf(season, accountId));
        slab.put(entry, ACCOUNT, accountId);
        slab.put(entry, RANKING, season + 1);
        slab.put(entry, KEY_HIGH, high);
        slab.put(entry, KEY_LOW, low);
        table.link(entry);
        return entry;
    }

    private void setOrigin(final int entry, final ReportScoreDecoder score, final long timestampMs)
    {
        slab.put(entry, TIME_MS, timestampMs);
        slab.put(entry, INSTANCE, score.instanceId());
        slab.put(entry, TICK, Math.min(score.tick(), Integer.MAX_VALUE));
    }

    void remove(final int entry)
    {
        table.remove(entry);
    }

    /** Removes up to a number of entries of a season. @return the number removed. */
    int removeSome(final int season, final int countMax)
    {
        final int count = Math.min(countMax, count(season));
        for (int i = 0; i < count; i++)
        {
            cursor.seekRank(ranks(season).count() > 0 ? ranks(season) : withheld(season), 0);
            table.remove(cursor.slot());
        }
        return count;
    }

    /** Returns the number of the entries of a season, with those that are withheld. */
    int count(final int season)
    {
        return ranks(season).count() + withheld(season).count();
    }

    private SortedTree withheld(final int season)
    {
        return byRank.tree(season + 1 + SeasonDirectory.SEASONS_MAX);
    }

    /** Returns the entries of a season in the order of their ranks. */
    SortedTree ranks(final int season)
    {
        return byRank.tree(season + 1);
    }

    /** Returns the rank of an entry, from 1; or 0 if the entry is withheld. */
    int rank(final int entry)
    {
        return isWithheld(entry) ? 0 :
            1 + ranks(seasonOf(entry)).rank(slab.get(entry, KEY_HIGH), slab.get(entry, KEY_LOW));
    }

    long value(final int entry)
    {
        return seasons.keyOf(seasonOf(entry)).value(slab.get(entry, KEY_HIGH));
    }

    int subValue(final int entry)
    {
        return seasons.keyOf(seasonOf(entry)).subValue(slab.get(entry, KEY_HIGH), slab.get(entry, KEY_LOW));
    }

    private int seasonOf(final int entry)
    {
        return ((int)slab.get(entry, RANKING) - 1) % SeasonDirectory.SEASONS_MAX;
    }
}
