package io.muster.bots.social;

import org.HdrHistogram.Histogram;

import java.util.ArrayList;
import java.util.List;

/** The outcomes of the parties, guilds, chat and scores of all simulated players. */
public final class SocialCounts
{
    private static final int DIGITS = 2;

    public long parties;
    /** Matches in which all members of a party got a seat in the same instance. */
    public long partyMatches;
    public long guilds;
    /** Messages whose senders got an acknowledgement. */
    public long chatSent;
    /** Messages that a reader received, counted once for each reader. */
    public long chatDelivered;
    /** Acknowledged messages that a reader of their channel never received, counted for each reader. */
    public long chatLost;
    /** Messages that the SDK gave up without a reply. They may still have been delivered. */
    public long chatTimedOut;
    /** Messages that a reader received again. */
    public long chatDuplicated;
    /** Messages that a reader received after a later message, or with another number than somebody else. */
    public long chatReordered;
    /** Messages that the flooder tried to send, and the time for which it tried. */
    public long floodSent;
    public long floodNs;
    /** Points that the arena owes the players. */
    public long scoresEarned;
    /** Points that are owed, but missing in the leaderboard. */
    public long scoresLost;
    /** Points in the leaderboard that are not owed. */
    public long scoresDuplicated;
    /** From the time at which a message of the common channel was due until a reader has it. */
    public final Histogram channelUs = new Histogram(DIGITS);
    /** The same while the flooder sends. */
    public final Histogram floodedChannelUs = new Histogram(DIGITS);
    /** From a member's request to leave its game until another member of the guild sees the new state. */
    public final Histogram memberStateUs = new Histogram(DIGITS);

    /** Compares the value of one player in the leaderboard with the points that it has earned. */
    void addScore(final long earned, final long inDoubt, final long value)
    {
        final long owed = Math.max(earned, Math.min(value, earned + inDoubt));
        scoresEarned += owed;
        scoresLost += Math.max(0, owed - value);
        scoresDuplicated += Math.max(0, value - owed);
    }

    /** Returns a sentence for each kind of error, and for each activity whose absence makes the run void. */
    public List<String> errors()
    {
        final List<String> errors = new ArrayList<>();
        report(errors, chatLost, " chat messages never reached a reader");
        report(errors, chatDuplicated, " chat messages reached a reader twice");
        report(errors, chatReordered, " chat messages reached a reader out of order");
        report(errors, scoresLost, " points are missing in the leaderboard");
        report(errors, scoresDuplicated, " points were counted twice");
        if (chatDelivered == 0)
        {
            errors.add("void: no chat message was delivered");
        }

        return errors;
    }

    private static void report(final List<String> errors, final long count, final String text)
    {
        if (count > 0)
        {
            errors.add(count + text);
        }
    }
}
