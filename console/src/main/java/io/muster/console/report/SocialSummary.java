package io.muster.console.report;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.bots.social.SocialCounts;
import org.HdrHistogram.Histogram;

import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** The parties, guilds, chat and scores of a run, for the terminal, the JSON file and the report. */
public final class SocialSummary
{
    private static final double US_PER_MS = 1_000.0;

    private SocialSummary()
    {
    }

    /** Returns lines, each with its end; nothing for null. */
    public static String textOf(final SocialCounts social)
    {
        if (social == null)
        {
            return "";
        }

        return String.format(Locale.ROOT,
            "Guilds: %,d. Parties: %,d, seated together in %,d matches.%n" +
            "Chat messages: %,d, delivered to readers: %,d, lost: %d, twice: %d, out of order: %d.%n" +
            "Points earned in the arena: %,d, lost from the leaderboard: %d, counted twice: %d.%n",
            social.guilds, social.parties, social.partyMatches, social.chatSent, social.chatDelivered, social.chatLost,
            social.chatDuplicated, social.chatReordered, social.scoresEarned, social.scoresLost,
            social.scoresDuplicated) +
            line("Time from a message to the readers of the common channel", social.channelUs) +
            line(String.format(Locale.ROOT, "The same while a flooder sends %,d a second", floodRate(social)),
                social.floodedChannelUs) +
            line("Time until a guild sees that a member has left its game", social.memberStateUs);
    }

    private static String line(final String what, final Histogram timesUs)
    {
        return timesUs.getTotalCount() == 0 ? "" : String.format(Locale.ROOT, "%s: %.1f ms (median), %.1f ms (p99).%n",
            what, timesUs.getValueAtPercentile(50) / US_PER_MS, timesUs.getValueAtPercentile(99) / US_PER_MS);
    }

    private static long floodRate(final SocialCounts social)
    {
        return Math.round(social.floodSent * (double)TimeUnit.SECONDS.toNanos(1) / Math.max(1, social.floodNs));
    }

    /** Adds the keys of a social run. A time that was not measured is null. */
    static void addTo(final ObjectNode json, final SocialCounts social)
    {
        json.put("guilds", social.guilds)
            .put("parties", social.parties)
            .put("partyMatches", social.partyMatches)
            .put("chatSent", social.chatSent)
            .put("chatDelivered", social.chatDelivered)
            .put("chatLost", social.chatLost)
            .put("chatDuplicated", social.chatDuplicated)
            .put("chatReordered", social.chatReordered)
            .put("chatP99Us", p99Of(social.channelUs))
            .put("chatFloodedP99Us", p99Of(social.floodedChannelUs))
            .put("floodPerSecond", floodRate(social))
            .put("memberStateP99Us", p99Of(social.memberStateUs))
            .put("scoresEarned", social.scoresEarned)
            .put("scoresLost", social.scoresLost)
            .put("scoresDuplicated", social.scoresDuplicated);
    }

    private static Long p99Of(final Histogram timesUs)
    {
        return timesUs.getTotalCount() == 0 ? null : timesUs.getValueAtPercentile(99);
    }
}
