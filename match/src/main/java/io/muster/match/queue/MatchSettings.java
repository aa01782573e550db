package io.muster.match.queue;

import io.muster.match.rating.WengLin;
import io.muster.node.settings.Settings;

import java.util.concurrent.TimeUnit;

/** The settings of a match node. */
public final class MatchSettings
{
    public final long passNs;
    public final int ticketsMax;
    public final int splitTickets;
    public final int splitRate;
    public final long mergeAfterMs;
    public final String ratingFile;
    public final WengLin.RankingModel teamRating;
    public final String queueDir;

    public MatchSettings(final Settings settings)
    {
        passNs = settings.durationNs("match.pass", "50ms", "1ms", "10s", "interval between two passes over a queue");
        ticketsMax = settings.count("match.ticketsMax", 200_000, 2, 50_000_000,
            "limit of players in all queues; further tickets end with QUEUE_FULL");
        splitTickets = settings.count("match.splitTickets", 100_000, 2, 50_000_000,
            "waiting tickets of a queue above which its range is split");
        splitRate = settings.count("match.splitRate", 20_000, 1, 10_000_000,
            "new tickets a second above which a range is split");
        mergeAfterMs = TimeUnit.NANOSECONDS.toMillis(settings.durationNs("match.mergeAfter", "60s", "1s", "3600s",
            "time below an eighth of both limits after which the node agrees to a merge"));
        ratingFile = settings.text("match.ratingFile", "",
            "file of the ratings; empty: they are computed again from the latest results at each start");
        teamRating = settings.choice("match.teamRating", WengLin.RankingModel.PLACKETT_LUCE,
            "model for more than two players; the same on all nodes");
        queueDir = settings.file("match.queueDir", "",
            "directory with a NAME.json for each queue to create if the cluster never had it");
    }
}
