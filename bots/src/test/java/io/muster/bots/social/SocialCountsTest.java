package io.muster.bots.social;

import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Each count of the verdict can be other than 0. */
class SocialCountsTest
{
    private final SocialCounts counts = new SocialCounts();
    private final ChannelLedger channel = new ChannelLedger(counts);
    private final ChannelLedger.ChannelReader ann = channel.newReader();
    private final ChannelLedger.ChannelReader bob = channel.newReader();

    @Test
    void shouldOweAReaderOnlyWhatWasAcknowledgedAndSentAfterItsJoin()
    {
        final int first = send(1);
        final ChannelLedger.ChannelReader late = channel.newReader();
        channel.onSending(0);
        ann.onMessage(first, 1);
        assertFalse(ann.isComplete());

        channel.onRefused(true);
        assertEquals(1, counts.chatTimedOut);
        assertTrue(ann.isComplete() && late.isComplete());
        ann.conclude();
        late.conclude();

        assertEquals(1, counts.chatDelivered);
        assertEquals(List.of(), counts.errors());
    }

    @Test
    void shouldCountAnAcknowledgedMessageThatOneReaderLacksAsLost()
    {
        ann.onMessage(send(1), 1);

        ann.conclude();
        bob.conclude();

        assertEquals(List.of("1 chat messages never reached a reader"), counts.errors());
    }

    @Test
    void shouldCountAMessageThatArrivesAgainAsDuplicatedWhateverItsNumber()
    {
        final int message = send(1);

        List.of(1, 1, 2).forEach((number) -> ann.onMessage(message, number));

        assertEquals(List.of("2 chat messages reached a reader twice"), counts.errors());
    }

    @Test
    void shouldCountAFallingNumberAndASecondOrderAsReordered()
    {
        final int first = send(1);
        final int second = send(2);

        ann.onMessage(second, 2);
        ann.onMessage(first, 1);
        assertEquals(1, counts.chatReordered);
        bob.onMessage(second, 1);
        bob.onMessage(first, 2);

        assertEquals(List.of("3 chat messages reached a reader out of order"), counts.errors());
    }

    @Test
    void shouldCountPointsThatAreMissingOrNotOwed()
    {
        counts.addScore(5, 0, 3);
        counts.addScore(5, 1, 6);
        counts.addScore(5, 1, 7);

        assertEquals(17, counts.scoresEarned);
        assertEquals(List.of("2 points are missing in the leaderboard", "1 points were counted twice",
            "void: no chat message was delivered"), counts.errors());
    }

    private int send(final long number)
    {
        final int index = channel.onSending(0);
        channel.onAcknowledged(index, number);

        return index;
    }
}
