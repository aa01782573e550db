package io.muster.master.engine.moderation;

import io.muster.codecs.Capability;
import io.muster.codecs.ClusterSetting;
import io.muster.codecs.FeedAppendedDecoder;
import io.muster.codecs.LeaderboardChange;
import io.muster.codecs.LeaderboardView;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.ParkedScoresStruckDecoder;
import io.muster.codecs.frame.FrameSchema;
import io.muster.master.engine.TestLog;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.world.Bans;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** The table has room for two scores, so the score of account 3 is parked. */
class ParkedBansTest
{
    private final Community community =
        new Community(Capability.SANCTIONS.level(), TestLog.SETTINGS.with(ClusterSetting.SCORES_MAX, 2));

    @BeforeEach
    void offerAStoreForTheFeed()
    {
        community.world.send((it) -> it.offerStore(10, 20, 30, 0));
    }

    @Test
    void shouldTellTheStoreOfABanAndOfItsEnd()
    {
        community.scoreInGame(1, 2, 3);
        community.ban(3, community.log.timestampMs() + Community.DAY_MS);
        community.log.advanceByOneTick(Bans.CHECK_AFTER_MS);
        assertEquals(List.of("3 TRUE"), bansInFeed());

        community.log.advanceByOneTick(Community.DAY_MS);
        assertEquals(List.of("3 FALSE"), bansInFeed());
    }

    @Test
    void shouldTellTheStoreOfABanFromBeforeTheFirstParkedScore()
    {
        community.ban(3, Community.FOR_EVER);
        community.scoreInGame(1, 2, 3);

        assertEquals(List.of("3 TRUE"), bansInFeed());
    }

    @Test
    void shouldWithholdAScoreThatReturnsDuringABan()
    {
        community.scoreInGame(1, 2, 3);
        community.ban(3, Community.FOR_EVER);
        community.changeBoard(LeaderboardChange.STRIKE, 1);
        community.restoreScore(3, 3);
        assertEquals(List.of(2L), community.ranked(LeaderboardView.TOP));

        community.ban(3, 0);
        assertEquals(List.of(2L, 3L), community.ranked(LeaderboardView.TOP));
    }

    private List<String> bansInFeed()
    {
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        final ParkedScoresStruckDecoder struck = new ParkedScoresStruckDecoder();
        final UnsafeBuffer message = new UnsafeBuffer(0, 0);
        community.log.advance(LogClock.TICK_MS);

        return community.world.receive(FeedAppendedDecoder.TEMPLATE_ID, (buffer, at) ->
        {
            new FeedAppendedDecoder().wrapAndApplyHeader(buffer, at, header).wrapMessage(message);

            return FrameSchema.templateId(message, 0) != ParkedScoresStruckDecoder.TEMPLATE_ID ? "" :
                struck.wrapAndApplyHeader(message, 0, header).accountId() + " " + struck.isBanned();
        }).stream().filter((it) -> !it.isEmpty()).toList();
    }
}
