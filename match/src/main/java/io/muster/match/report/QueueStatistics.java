package io.muster.match.report;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.match.expression.Values;
import io.muster.match.pool.MatchQuality;
import io.muster.match.pool.TicketPool;
import io.muster.match.rule.RuleSet;
import io.muster.match.ticket.Lineup;
import io.muster.match.ticket.Ticket;
import org.HdrHistogram.Histogram;

import java.util.Arrays;

/**
 * The waits and the quality of the matches of a queue, in all and by band of the key. It predicts waits, and measures
 * its own error.
 */
public final class QueueStatistics
{
    private static final int BANDS = 20;
    private static final int DIGITS = 2;
    private static final int PER_MILLE = 1_000;
    /** The weight of the latest wait in the prediction. */
    private static final double WEIGHT = 0.1;

    public final Histogram waitsMs = new Histogram(DIGITS);
    public final Histogram qualitiesPerMille = new Histogram(PER_MILLE, 3);
    private final Histogram errorsMs = new Histogram(DIGITS);
    private final Band[] bands = new Band[BANDS];
    private final RuleSet rules;
    private final double bandWidth;
    private long players;

    private static final class Band
    {
        final Histogram waitsMs = new Histogram(DIGITS);
        double recentWaitMs = -1;
        double qualitySum;
    }

    public QueueStatistics(final RuleSet rules)
    {
        this.rules = rules;
        bandWidth = rules.algorithm.keyScale() / 2;
        Arrays.setAll(bands, (band) -> new Band());
    }

    public void onMatch(final Lineup match, final long nowMs)
    {
        final double quality = MatchQuality.of(rules, match);
        qualitiesPerMille.recordValue(Math.round(PER_MILLE * quality));
        for (int i = match.isBackfill() ? 1 : 0; i < match.count(); i++)
        {
            final Ticket ticket = match.ticket(i);
            final long waitMs = Math.max(0, nowMs - ticket.createdMs);
            final Band band = bands[bandOf(ticket.key)];
            players += ticket.players;
            waitsMs.recordValue(waitMs);
            band.waitsMs.recordValue(waitMs);
            band.qualitySum += quality;
            learn(ticket, waitMs);
        }
    }

    /** Counts a wait without a match for the prediction, which would otherwise know only the lucky tickets. */
    public void onTimedOut(final Ticket ticket, final long waitMs)
    {
        learn(ticket, waitMs);
    }

    private void learn(final Ticket ticket, final long waitMs)
    {
        final Band band = bands[bandOf(ticket.key)];
        band.recentWaitMs = average(band.recentWaitMs, waitMs);
        if (ticket.first.expectedWait >= 0)
        {
            errorsMs.recordValue(Math.abs(waitMs - 100L * ticket.first.expectedWait));
        }
    }

    private static double average(final double before, final long latest)
    {
        return before < 0 ? latest : before + WEIGHT * (latest - before);
    }

    private int bandOf(final double key)
    {
        return (int)Math.max(0, Math.min(BANDS - 1, key / bandWidth));
    }

    /** Returns the recent wait in the band of a key, or else the longer one of the bands beside it, or else -1. */
    public int expectedWaitMs(final double key)
    {
        final int band = bandOf(key);
        return (int)(bands[band].recentWaitMs >= 0 ? bands[band].recentWaitMs :
            Math.max(bands[Math.max(0, band - 1)].recentWaitMs, bands[Math.min(BANDS - 1, band + 1)].recentWaitMs));
    }

    /** Stores the prediction for a new ticket, so that its error can be measured. */
    public void predict(final Ticket ticket)
    {
        final int expectedMs = expectedWaitMs(ticket.key);
        ticket.first.expectedWait =
            (short)(expectedMs < 0 ? -1 : Math.min(Short.MAX_VALUE, Math.round(expectedMs / 100.0)));
    }

    /** Adds all figures to an object. Guest copies do not count as waiting. */
    public ObjectNode write(final ObjectNode json, final TicketPool pool)
    {
        final long[] tickets = new long[BANDS];
        final long[] waiting = new long[BANDS];
        pool.forEach((ticket) ->
        {
            final boolean counts = !ticket.isBackfill() && !ticket.first.isGuest;
            tickets[bandOf(ticket.key)] += counts ? 1 : 0;
            waiting[bandOf(ticket.key)] += counts ? ticket.players : 0;
        });
        writeWaits(json.put("ticketsWaiting", Arrays.stream(tickets).sum()).put("playersWaiting",
            Arrays.stream(waiting).sum()).put("matches", qualitiesPerMille.getTotalCount()).put("playersMatched",
            players), waitsMs, qualitiesPerMille.getMean() / PER_MILLE);
        final ArrayNode rows = json.put("expectedWaitErrorP50Ms", errorsMs.getValueAtPercentile(50))
            .put("expectedWaitErrorP95Ms", errorsMs.getValueAtPercentile(95)).put("searches", pool.searches())
            .putArray("bands");
        for (int i = 0; i < BANDS; i++)
        {
            final long matched = bands[i].waitsMs.getTotalCount();
            if (matched + tickets[i] > 0)
            {
                writeWaits(rows.addObject().put("from", Values.format(i * bandWidth)).put("ticketsWaiting", tickets[i])
                    .put("playersWaiting", waiting[i]).put("ticketsMatched", matched), bands[i].waitsMs,
                    bands[i].qualitySum / Math.max(1, matched));
            }
        }
        return json;
    }

    private static void writeWaits(final ObjectNode json, final Histogram waits, final double quality)
    {
        for (final int percent : new int[]{ 50, 95, 99 })
        {
            json.put("waitP" + percent + "Ms", waits.getValueAtPercentile(percent));
        }
        json.put("quality", Math.round(quality * PER_MILLE) / (double)PER_MILLE);
    }
}
