package io.muster.master.engine;

import io.muster.codecs.NodeKind;
import io.muster.codecs.ReportResultDecoder;
import io.muster.codecs.ReportScoreDecoder;
import io.muster.codecs.frame.FrameSchema;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.feed.Feed;
import io.muster.master.engine.leaderboard.Leaderboards;
import io.muster.master.engine.stream.StreamEvents;

/**
 * Ends the batch of a game node before a score or a result that the feed might lose. Nobody can refuse these commands,
 * and standbys count them in their order. So the node keeps that command and all later ones, as it does while the
 * masters are away, and sends them again.
 */
final class FeedAdmission
{
    /** The pause of a node while the feed is backed up. */
    private static final int RETRY_MS = 1_000;
    /** A parked score, and the notice of its account's ban. */
    private static final int SCORE_RECORDS = 2;

    private final Feed feed;
    private final StreamEvents stream;
    private final Leaderboards leaderboards;

    /** The scores of the present batch so far. */
    private int scores;

    FeedAdmission(final Feed feed, final StreamEvents stream, final Leaderboards leaderboards)
    {
        this.feed = feed;
        this.stream = stream;
        this.leaderboards = leaderboards;
    }

    /** Returns the number of the last command of a batch that may be applied now. Moves the batch's position. */
    long lastAdmitted(final Node from, final CommandBatchReader batch)
    {
        if (from.kind() != NodeKind.GAME)
        {
            return batch.lastCommandSeq();
        }

        long room = feed.roomForGames();
        scores = 0;
        batch.rewind();
        for (long seq = batch.firstCommandSeq(); seq <= batch.lastCommandSeq(); seq++)
        {
            batch.next();
            final int records = seq <= from.commandSeq() ? 0 : recordsOf(batch);
            if (records > 0 && room <= 0)
            {
                return seq - 1;
            }
            room -= records;
        }
        return batch.lastCommandSeq();
    }

    /** Returns the most records that a command adds. A player has a byte of a result, and less than half a record. */
    private int recordsOf(final CommandBatchReader command)
    {
        return switch (FrameSchema.templateId(command.buffer(), command.offset()))
        {
            case ReportScoreDecoder.TEMPLATE_ID -> leaderboards.hasRoomFor(++scores) ? 0 : SCORE_RECORDS;
            case ReportResultDecoder.TEMPLATE_ID -> stream.wantsResults() ? command.length() : 0;
            default -> 0;
        };
    }

    /** Returns the time after which a node sends the held commands again: 0 if only the estimate was too high. */
    int retryMs()
    {
        return feed.hasRoom(1, Feed.MESSAGE_BYTES_MAX) ? 0 : RETRY_MS;
    }
}
