package io.muster.master.engine.leaderboard;

import io.muster.codecs.BooleanType;
import io.muster.codecs.ParkedScoresStruckEncoder;
import io.muster.codecs.ParkedScoresWantedEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.ReportScoreDecoder;
import io.muster.codecs.RestoreScoreDecoder;
import io.muster.codecs.ScoreParkedEncoder;
import io.muster.codecs.leaderboard.LeaderboardLimits;
import io.muster.master.engine.event.OutboxWriter;
import io.muster.master.engine.feed.Feed;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.slab.Slab;

import static io.muster.master.engine.leaderboard.SeasonDirectory.ID;
import static io.muster.master.engine.leaderboard.SeasonDirectory.PARKED;
import static io.muster.master.engine.leaderboard.SeasonDirectory.PARKED_REVISION;
import static io.muster.master.engine.leaderboard.SeasonDirectory.RESTORED;
import static io.muster.master.engine.leaderboard.SeasonDirectory.RESTORE_MS;
import static io.muster.master.engine.leaderboard.SeasonDirectory.RUNNING;
import static io.muster.master.engine.leaderboard.SeasonDirectory.SEQUENCE;
import static io.muster.master.engine.leaderboard.SeasonDirectory.STATE;

/**
 * The scores of games for which the table has no room, from feature level 6 on. The feed carries them to a list of
 * their season in the store. The table keeps the better entries, so a new score may displace an entry into that list.
 * <p>
 * When the table has room, a world node sends the scores back in the order of the list, and the season counts them, so
 * each is applied once. The world node that stores a closed season merges the scores that are still parked.
 */
final class ParkedScores
{
    private final ScoreParkedEncoder parked = new ScoreParkedEncoder();
    private final ParkedScoresStruckEncoder struck = new ParkedScoresStruckEncoder();
    private final ParkedScoresWantedEncoder wanted = new ParkedScoresWantedEncoder();
    private final SeasonDirectory seasons;
    private final ScoreDirectory scores;
    private final SeasonCycle cycle;
    private final Slab slab;
    private final Feed feed;
    private final OutboxWriter outboxes;
    private final LogClock clock;

    ParkedScores(
        final SeasonDirectory seasons,
        final ScoreDirectory scores,
        final SeasonCycle cycle,
        final Feed feed,
        final OutboxWriter outboxes,
        final LogClock clock)
    {
        this.seasons = seasons;
        this.scores = scores;
        this.cycle = cycle;
        slab = seasons.slab;
        this.feed = feed;
        this.outboxes = outboxes;
        this.clock = clock;
    }

    /** Parks a score or the entry that it displaces. @return SCORES_FULL if the feed is full too, otherwise NONE. */
    RefusalCode park(final int season, final ReportScoreDecoder score)
    {
        final long sequence = slab.get(season, SEQUENCE) + 1;
        if (sequence > RankKey.SEQUENCE_MAX)
        {
            return RefusalCode.SCORES_FULL;
        }

        slab.put(season, SEQUENCE, sequence);
        parked.wrapAndApplyHeader(feed.scratch(), 0, feed.header());
        final int donor = donorFor(season, score, sequence);
        if (donor == Slab.NONE)
        {
            parked.accountId(score.accountId()).value(score.value()).subValue(score.subValue()).sequence(sequence)
                .timeMs(clock.timestampMs()).instanceId(score.instanceId())
                .tick((int)Math.min(score.tick(), Integer.MAX_VALUE));
            return appendParked(season);
        }

        final int last = scores.last(donor);
        parked.accountId(scores.slab.get(last, ScoreDirectory.ACCOUNT)).value(scores.value(last))
            .subValue(scores.subValue(last)).sequence(scores.sequence(last))
            .timeMs(scores.slab.get(last, ScoreDirectory.TIME_MS))
            .instanceId(scores.slab.get(last, ScoreDirectory.INSTANCE))
            .tick((int)scores.slab.get(last, ScoreDirectory.TICK));
        scores.replace(last, season, score, clock.timestampMs());
        return appendParked(donor);
    }

    /**
     * Returns the season whose last entry makes room for a score, or {@link Slab#NONE}. A season with less than a page
     * of entries takes from the largest season, so that one leaderboard cannot keep the others empty.
     */
    private int donorFor(final int season, final ReportScoreDecoder score, final long sequence)
    {
        final int count = scores.ranks(season).count();
        final int largest = count < LeaderboardLimits.PAGE_ENTRIES_MAX ? largestBeside(season) : season;
        if (scores.ranks(largest).count() > count + 1)
        {
            return largest;
        }

        final RankKey key = seasons.keyOf(season);
        final int better =
            scores.ranks(season).rank(key.high(score.value(), score.subValue()), key.low(score.subValue(), sequence));
        return better < count ? season : Slab.NONE;
    }

    private int largestBeside(final int season)
    {
        int largest = season;
        for (int other = slab.next(0); other != Slab.NONE; other = slab.next(other + 1))
        {
            if (slab.get(other, STATE) == RUNNING && scores.ranks(other).count() > scores.ranks(largest).count())
            {
                largest = other;
            }
        }
        return largest;
    }

    private RefusalCode appendParked(final int season)
    {
        if (!append(season, parked.owner(seasons.ownerOf(season)).limit()))
        {
            return RefusalCode.SCORES_FULL;
        }
        slab.put(season, PARKED, slab.get(season, PARKED) + 1);
        return RefusalCode.NONE;
    }

    /** Voids the scores of an account that are parked so far. @return false if the feed is full. */
    boolean strike(final int season, final long accountId)
    {
        return appendStruck(season, accountId, slab.get(season, SEQUENCE), false);
    }

    /** Keeps the parked scores of an account out of the final ranks, or lets them count again. */
    void setWithheld(final int season, final long accountId, final boolean isBanned)
    {
        appendStruck(season, accountId, 0, isBanned);
    }

    private boolean appendStruck(final int season, final long accountId, final long sequence, final boolean isBanned)
    {
        return slab.get(season, PARKED) == 0 || append(season, struck
            .wrapAndApplyHeader(feed.scratch(), 0, feed.header()).owner(seasons.ownerOf(season)).accountId(accountId)
            .sequence(sequence).isBanned(isBanned ? BooleanType.TRUE : BooleanType.FALSE).limit());
    }

    private boolean append(final int season, final int length)
    {
        slab.put(season, PARKED_REVISION, slab.get(season, PARKED_REVISION) + 1);
        return feed.append(seasons.ownerOf(season), length);
    }

    /** Asks for the parked scores of each season that the store has completely. */
    void tick()
    {
        for (int season = slab.next(0); season != Slab.NONE && !scores.slab.isFull(); season = slab.next(season + 1))
        {
            if (seasons.parkedOf(season) > 0 && slab.get(season, STATE) == RUNNING &&
                slab.get(season, RESTORE_MS) <= clock.nowMs() && !feed.hasEntriesOf(seasons.ownerOf(season)))
            {
                slab.put(season, RESTORE_MS, clock.nowMs() + SeasonCycle.REMIND_AFTER_MS);
                outboxes.send(cycle.worldNode(), wanted.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header())
                    .seasonId(slab.get(season, ID)).owner(seasons.ownerOf(season))
                    .restored(slab.get(season, RESTORED)).revision(slab.get(season, PARKED_REVISION)).limit());
            }
        }
    }

    /**
     * Counts a score as restored if it is the next one and has room. The store's last number replaces the season's own
     * count, since the two differ after either was restored from a backup.
     *
     * @return the season to which the caller must apply the score, or {@link Slab#NONE}.
     */
    int accept(final RestoreScoreDecoder score)
    {
        final int season = seasons.table.find(score.seasonId());
        final boolean counts = ScoreDirectory.isAccount(score.accountId());
        if (season == Slab.NONE || slab.get(season, STATE) != RUNNING || seasons.parkedOf(season) == 0 ||
            score.revision() != slab.get(season, PARKED_REVISION) ||
            score.number() != slab.get(season, RESTORED) + 1 ||
            score.lastNumber() < 0 || score.sequence() >>> RankKey.SEQUENCE_BITS != 0 ||
            counts && scores.slab.isFull() && scores.find(season, score.accountId()) == Slab.NONE)
        {
            return Slab.NONE;
        }

        slab.put(season, PARKED, score.lastNumber());
        slab.put(season, RESTORED, Math.min(score.number(), score.lastNumber()));
        slab.put(season, RESTORE_MS, 0);
        return counts ? season : Slab.NONE;
    }
}
