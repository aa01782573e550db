package io.muster.console.report;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.bots.PlayerSimulationResult;
import io.muster.bots.account.CoinCounts;
import io.muster.bots.bot.BotRun;
import io.muster.bots.match.TicketCounts;
import io.muster.operations.local.LocalNode;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

import static io.muster.node.text.PlainJson.JSON;

/** The result of a run: the verdict of the simulated players, and failures that only the console observed. */
public final class Verdict
{
    private static final double US_PER_MS = 1_000.0;

    private final PlayerSimulationResult result;
    private final List<String> failures = new ArrayList<>();
    private long controlGapMs;
    private BotRun script;

    /** @param observed failures that the players cannot observe, one sentence each. */
    public Verdict(final PlayerSimulationResult result, final List<String> observed)
    {
        this.result = result;
        controlGapMs = result.controlGapMs();
        if (!result.passed())
        {
            failures.add(result.verdict());
        }
        failures.addAll(observed);
    }

    /** Reports the wait for the master at one kill, instead of the longest at any kill. */
    public void setControlGapMs(final long gapMs)
    {
        controlGapMs = gapMs;
    }

    /** Reports the figures of a script instead of those that need the rules of the sample games. Null does nothing. */
    public void setScript(final BotRun run)
    {
        script = run;
    }

    public boolean isOk()
    {
        return failures.isEmpty();
    }

    /** Returns {@code ok}, or all failures. */
    public String text()
    {
        return isOk() ? PlayerSimulationResult.OK : String.join("; ", failures);
    }

    /** Returns the players' result as JSON, with the verdict of {@link #text}. */
    public ObjectNode json()
    {
        final ObjectNode json = JSON.createObjectNode()
            .put("players", result.players())
            .put("gamesFinished", result.gamesFinished())
            .put("gamesDisputed", result.gamesDisputed())
            .put("gamesLost", result.gamesLost())
            .put("commandsAcknowledged", result.commandsAcknowledged())
            .put("commandsAcknowledgedLost", result.commandsAcknowledgedLost())
            .put("eventsDuplicated", result.eventsDuplicated())
            .put("inputsSent", result.inputsSent())
            .put("inputsLost", result.inputsLost())
            .put("inputsDuplicated", result.inputsDuplicated())
            .put("controlGapMs", controlGapMs)
            .put("playGapMs", result.playGapMs())
            .put("inputP50Us", result.inputP50Us())
            .put("inputP99Us", result.inputP99Us())
            .put("ticketsSubmitted", result.tickets().submitted)
            .put("ticketsMatched", result.tickets().matched)
            .put("ticketsLost", result.tickets().lost)
            .put("ticketsTwice", result.tickets().twice)
            .put("coinsGranted", result.coins().granted())
            .put("coinsLost", result.coins().lost())
            .put("coinsDuplicated", result.coins().duplicated());
        if (result.social() != null)
        {
            SocialSummary.addTo(json, result.social());
        }
        if (script != null)
        {
            ScriptSummary.addTo(json, script);
        }

        return json.put("verdict", text());
    }

    /**
     * Returns a summary for the terminal.
     *
     * @param killed    the master that was killed, or null.
     * @param promotion lines about a promoted master and other events, or nothing.
     */
    public String summary(final LocalNode killed, final String promotion)
    {
        final String condition = killed == null ? "" : " after " + killed + ", the leader, was killed";
        final String inputs = script != null ? String.format(Locale.ROOT, "Inputs: %,d.%n", result.inputsSent()) :
            String.format(Locale.ROOT, "Inputs: %,d, lost: %d, applied twice: %d.%n",
                result.inputsSent(), result.inputsLost(), result.inputsDuplicated());
        final String play = script != null ? ScriptSummary.textOf(script) :
            String.format(Locale.ROOT, "Longest gap in a running arena: %,d ms.%n", result.playGapMs());
        return String.format(Locale.ROOT,
            "%n%d players finished %,d games; in %d of them the players reported different results.%n" +
            "Acknowledged requests: %,d, lost: %d. Events delivered twice: %d.%n" +
            inputs + tickets() + coins() +
            SocialSummary.textOf(result.social()) +
            "Time from an input to its output: %.1f ms (median), %.1f ms (p99).%n" +
            "Longest wait for a reply of the master" + condition + ": %,d ms.%n" + promotion +
            "%sVerdict: %s",
            result.players(), result.gamesFinished(), result.gamesDisputed(),
            result.commandsAcknowledged(), result.commandsAcknowledgedLost(), result.eventsDuplicated(),
            result.inputP50Us() / US_PER_MS, result.inputP99Us() / US_PER_MS,
            controlGapMs, play,
            text());
    }

    private String coins()
    {
        final CoinCounts coins = result.coins();
        return coins.equals(CoinCounts.NONE) ? "" : String.format(Locale.ROOT,
            "Coins earned in games: %,d, in the accounts: %,d, lost: %d, granted twice: %d.%n",
            coins.granted(), coins.held(), coins.lost(), coins.duplicated());
    }

    private String tickets()
    {
        final TicketCounts tickets = result.tickets();
        return tickets.submitted == 0 ? "" : String.format(Locale.ROOT,
            "Tickets: %,d, matched: %,d, cancelled: %,d, timed out: %d, lost: %d, matched twice: %d.%n" +
            "Time from a ticket to its seat: %,d ms (median), %,d ms (p99).%n", tickets.submitted, tickets.matched,
            tickets.cancelled, tickets.timedOut, tickets.lost, tickets.twice, tickets.waitsMs.getValueAtPercentile(50),
            tickets.waitsMs.getValueAtPercentile(99));
    }
}
