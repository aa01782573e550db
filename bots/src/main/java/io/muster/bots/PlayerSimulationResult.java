package io.muster.bots;

import io.muster.bots.account.CoinCounts;
import io.muster.bots.match.TicketCounts;
import io.muster.bots.social.SocialCounts;

/**
 * The result of a run from the view of its players. The names are the keys of the JSON report.
 *
 * @param players                  simulated players.
 * @param gamesFinished            instances with a final result.
 * @param gamesDisputed            instances whose players received different results.
 * @param commandsAcknowledged     logins, requests and logouts that the servers acknowledged.
 * @param commandsAcknowledgedLost acknowledged commands whose effect was lost.
 * @param eventsDuplicated         events that a player received twice, or after a later one.
 * @param inputsSent               inputs sent, without repetitions.
 * @param inputsLost               acknowledged inputs that are missing in the state of the game.
 * @param inputsDuplicated         inputs that the game applied more often than they were sent.
 * @param controlGapMs             longest wait for a control reply: around the kills, or in the whole run without a
 *     kill.
 * @param playGapMs                longest time without an output in a running arena for an attached player.
 * @param inputP50Us               round trip of an input until its acknowledgement, median.
 * @param inputP99Us               the same, 99th percentile.
 * @param tickets the outcomes of matchmaking.
 * @param coins                    of the players with accounts.
 * @param social                   the outcomes of guilds, parties, chat and scores; null if the players had none.
 * @param gamesLost                instances that were lost with their game node while players had seats.
 * @param verdict                  {@code ok}, or sentences about all errors.
 */
public record PlayerSimulationResult(
    int players,
    long gamesFinished,
    long gamesDisputed,
    long commandsAcknowledged,
    long commandsAcknowledgedLost,
    long eventsDuplicated,
    long inputsSent,
    long inputsLost,
    long inputsDuplicated,
    long controlGapMs,
    long playGapMs,
    long inputP50Us,
    long inputP99Us,
    TicketCounts tickets,
    CoinCounts coins,
    SocialCounts social,
    long gamesLost,
    String verdict)
{
    /** The verdict of a run without errors. */
    public static final String OK = "ok";

    /** Creates the result of players without accounts. */
    public PlayerSimulationResult(
        final int players,
        final long gamesFinished,
        final long gamesDisputed,
        final long commandsAcknowledged,
        final long commandsAcknowledgedLost,
        final long eventsDuplicated,
        final long inputsSent,
        final long inputsLost,
        final long inputsDuplicated,
        final long controlGapMs,
        final long playGapMs,
        final long inputP50Us,
        final long inputP99Us,
        final TicketCounts tickets,
        final String verdict)
    {
        this(players, gamesFinished, gamesDisputed, commandsAcknowledged, commandsAcknowledgedLost, eventsDuplicated,
            inputsSent, inputsLost, inputsDuplicated, controlGapMs, playGapMs, inputP50Us, inputP99Us, tickets,
            CoinCounts.NONE, null, 0, verdict);
    }

    /** Returns the number of acknowledged commands, inputs, tickets, coins, chat messages and points that were lost. */
    public long lost()
    {
        return commandsAcknowledgedLost + inputsLost + tickets.lost + coins.lost() +
            (social == null ? 0 : social.chatLost + social.scoresLost);
    }

    /** Returns the number of events, inputs, tickets, coins, chat messages and points that took effect twice. */
    public long duplicated()
    {
        return eventsDuplicated + inputsDuplicated + tickets.twice + coins.duplicated() +
            (social == null ? 0 : social.chatDuplicated + social.scoresDuplicated);
    }

    /** True if the run had no errors. */
    public boolean passed()
    {
        return OK.equals(verdict);
    }
}
