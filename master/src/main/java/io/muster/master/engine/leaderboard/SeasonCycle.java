package io.muster.master.engine.leaderboard;

import io.muster.codecs.ReleaseSeasonDecoder;
import io.muster.codecs.ScheduleSeasonDecoder;
import io.muster.codecs.SeasonClosedEncoder;
import io.muster.codecs.SeasonUnscheduledEncoder;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.NodeDirectory;
import io.muster.master.engine.event.OutboxWriter;
import io.muster.master.engine.feed.Feed;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.slab.Slab;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import static io.muster.master.engine.leaderboard.SeasonDirectory.AFTER_MS;
import static io.muster.master.engine.leaderboard.SeasonDirectory.BOARD;
import static io.muster.master.engine.leaderboard.SeasonDirectory.CLOSED;
import static io.muster.master.engine.leaderboard.SeasonDirectory.ENDS_MS;
import static io.muster.master.engine.leaderboard.SeasonDirectory.ID;
import static io.muster.master.engine.leaderboard.SeasonDirectory.NUMBER;
import static io.muster.master.engine.leaderboard.SeasonDirectory.RELEASED;
import static io.muster.master.engine.leaderboard.SeasonDirectory.REMIND_MS;
import static io.muster.master.engine.leaderboard.SeasonDirectory.REVISION;
import static io.muster.master.engine.leaderboard.SeasonDirectory.REWARDS;
import static io.muster.master.engine.leaderboard.SeasonDirectory.RUNNING;
import static io.muster.master.engine.leaderboard.SeasonDirectory.STARTS_MS;
import static io.muster.master.engine.leaderboard.SeasonDirectory.STATE;

/**
 * Takes each season from its start to its removal.
 * <p>
 * A world node does two steps: it computes the end of a season, and it stores a closed season. The master repeats its
 * request until the step is done, so the crash of a world node loses nothing. The world node reads a closed season with
 * queries, and the master then removes the entries over many ticks. So a season of any size delays no command, and it
 * does not hold up the feed.
 */
final class SeasonCycle
{
    /** The time after which a request to a world node is repeated. */
    static final long REMIND_AFTER_MS = 3_000;
    /** Entries that one tick removes. */
    static final int REMOVED_MAX = 1_024;

    private final SeasonUnscheduledEncoder unscheduled = new SeasonUnscheduledEncoder();
    private final SeasonClosedEncoder closed = new SeasonClosedEncoder();
    private final UnsafeBuffer view = new UnsafeBuffer(0, 0);
    private final BoardDirectory boards;
    private final SeasonDirectory seasons;
    private final ScoreDirectory scores;
    private final Slab slab;
    private final NodeDirectory nodes;
    private final OutboxWriter outboxes;
    private final Feed feed;
    private final LogClock clock;

    SeasonCycle(
        final BoardDirectory boards,
        final SeasonDirectory seasons,
        final ScoreDirectory scores,
        final NodeDirectory nodes,
        final OutboxWriter outboxes,
        final Feed feed,
        final LogClock clock)
    {
        this.boards = boards;
        this.seasons = seasons;
        this.scores = scores;
        slab = seasons.slab;
        this.nodes = nodes;
        this.outboxes = outboxes;
        this.feed = feed;
        this.clock = clock;
    }

    void tick()
    {
        int removable = REMOVED_MAX;
        for (int season = slab.next(0); season != Slab.NONE; season = slab.next(season + 1))
        {
            if (slab.get(season, STATE) == RELEASED)
            {
                removable -= scores.removeSome(season, removable);
                if (scores.count(season) == 0)
                {
                    seasons.table.remove(season);
                }
            }
            else if (isOver(season))
            {
                close(seasons.boardOf(season), slab.get(season, ENDS_MS));
            }
            else if (slab.get(season, REMIND_MS) != 0 && slab.get(season, REMIND_MS) <= clock.nowMs())
            {
                askWorld(season);
            }
        }
    }

    /** Returns the season that runs at the time of this command, which may come before the tick that would close it. */
    int advance(final int board)
    {
        final int season = seasons.runningOf(board);
        return isOver(season) ? close(board, slab.get(season, ENDS_MS)) : season;
    }

    private boolean isOver(final int season)
    {
        final long endsMs = slab.get(season, ENDS_MS);
        return endsMs != 0 && endsMs <= clock.timestampMs() && slab.get(season, STATE) == RUNNING && !slab.isFull();
    }

    /** Closes the season that runs, and returns the next season. There must be room for it. */
    int close(final int board, final long endsMs)
    {
        final int season = seasons.runningOf(board);
        final DirectBuffer rewards = boards.text(board, BoardDirectory.REWARDS);
        slab.putText(season, REWARDS, rewards, 0, rewards.capacity());
        slab.put(season, STATE, CLOSED);
        slab.put(season, ENDS_MS, endsMs);
        askWorld(season);

        final int next = seasons.open(board, slab.get(season, NUMBER) + 1, endsMs);
        schedule(board);
        return next;
    }

    /** Forgets the end of the season that runs, and asks for the next time of the schedule if there is a schedule. */
    void schedule(final int board)
    {
        final int season = seasons.runningOf(board);
        slab.put(season, ENDS_MS, 0);
        slab.put(season, AFTER_MS, Math.max(clock.timestampMs(), slab.get(season, STARTS_MS)));
        slab.put(season, REVISION, slab.get(season, REVISION) + 1);
        slab.put(season, REMIND_MS, 0);
        if (boards.text(board, BoardDirectory.SCHEDULE).capacity() > 0)
        {
            askWorld(season);
        }
    }

    void on(final ScheduleSeasonDecoder command)
    {
        final int season = seasons.table.find(command.seasonId());
        if (season != Slab.NONE && slab.get(season, STATE) == RUNNING && slab.get(season, REMIND_MS) != 0 &&
            slab.get(season, REVISION) == command.revision() && command.endsMs() > slab.get(season, AFTER_MS))
        {
            slab.put(season, ENDS_MS, command.endsMs());
            slab.put(season, REMIND_MS, 0);
        }
    }

    void on(final ReleaseSeasonDecoder command)
    {
        final int season = seasons.table.find(command.seasonId());
        if (season != Slab.NONE && slab.get(season, STATE) == CLOSED)
        {
            slab.put(season, STATE, RELEASED);
        }
    }

    /** The ranks of a closed season are final only when the store has all its parked scores. */
    private void askWorld(final int season)
    {
        final boolean isClosed = slab.get(season, STATE) == CLOSED;
        slab.put(season, REMIND_MS, clock.nowMs() + REMIND_AFTER_MS);
        if (!isClosed || !feed.hasEntriesOf(seasons.ownerOf(season)))
        {
            final int board = seasons.boardOf(season);
            outboxes.send(worldNode(), isClosed ? encodeClosed(board, season) : encodeUnscheduled(board, season));
        }
    }

    /** Returns the world node that does the steps of seasons, or null. */
    Node worldNode()
    {
        Node world = nodes.first();
        while (world != null && !(world.isUp() && world.hasSlots()))
        {
            world = nodes.next(world);
        }
        return world;
    }

    private int encodeUnscheduled(final int board, final int season)
    {
        unscheduled.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header())
            .seasonId(slab.get(season, ID))
            .afterMs(slab.get(season, AFTER_MS))
            .revision((int)slab.get(season, REVISION));
        final DirectBuffer schedule = boards.text(board, BoardDirectory.SCHEDULE);
        unscheduled.putSchedule(schedule, 0, schedule.capacity());
        final DirectBuffer zone = boards.text(board, BoardDirectory.ZONE);
        return unscheduled.putZone(zone, 0, zone.capacity()).limit();
    }

    private int encodeClosed(final int board, final int season)
    {
        final DirectBuffer rewards = BoardDirectory.textOf(slab, season, REWARDS, view);
        return closed.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header())
            .recordId(slab.get(season, ID))
            .archiveId(boards.slab.get(board, BoardDirectory.ARCHIVE_ID))
            .board(slab.get(season, BOARD))
            .startsMs(slab.get(season, STARTS_MS))
            .endsMs(slab.get(season, ENDS_MS))
            .season((int)slab.get(season, NUMBER))
            .total(scores.ranks(season).count())
            .parked(slab.get(season, SeasonDirectory.PARKED))
            .restored(slab.get(season, SeasonDirectory.RESTORED))
            .putRewards(rewards, 0, rewards.capacity())
            .limit();
    }
}
