package io.muster.bots;

import io.muster.bots.account.CoinCounts;
import io.muster.bots.social.SocialCounts;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Evaluates the ledgers of a run. A run with too little activity is void, which is not ok. */
final class Verdict
{
    private static final int EXAMPLES_MAX = 3;

    private final PlayerSimulationSettings settings;
    private final List<Ledger> ledgers;
    private final GameResults results;
    private final LedgerCounts counts = new LedgerCounts();
    private final List<String> errors = new ArrayList<>();

    Verdict(final PlayerSimulationSettings settings, final List<Ledger> ledgers, final GameResults results)
    {
        this.settings = settings;
        this.ledgers = ledgers;
        this.results = results;
        ledgers.forEach((ledger) -> counts.add(ledger.counts));
    }

    PlayerSimulationResult result(final PlayerMetrics metrics, final CoinCounts coins, final SocialCounts social)
    {
        checkActivity();
        require(counts.inputsSent == 0 || metrics.hasRoundTrips() || settings.bots != null,
            "void: no input got a reply");
        checkErrors();
        checkCoins(coins);
        if (social != null)
        {
            errors.addAll(social.errors());
        }
        // All bots follow one script, so one example of each failure says more than three of the first.
        final Set<String> kinds = new HashSet<>();
        ledgers.stream().flatMap((ledger) -> ledger.sentences().stream())
            .filter((it) -> settings.bots == null || kinds.add(it.replaceAll("^[^:]*|\\d+ ", "")))
            .limit(EXAMPLES_MAX).forEach(errors::add);
        return new PlayerSimulationResult(
            settings.players,
            results.finished(),
            results.disputed(),
            counts.commandsAcknowledged,
            counts.commandsAcknowledgedLost,
            counts.eventsDuplicated,
            counts.inputsSent,
            counts.inputsLost,
            counts.inputsDuplicated,
            metrics.controlGapMs(),
            metrics.playGapMs(),
            metrics.inputUs(50),
            metrics.inputUs(99),
            metrics.tickets,
            coins,
            social,
            results.lost(),
            errors.isEmpty() ? PlayerSimulationResult.OK : String.join("; ", errors));
    }

    /** An absence of errors proves something only if there was enough activity. */
    private void checkActivity()
    {
        final long acknowledgedMin = 2L * settings.players;
        require(results.finished() >= settings.gamesMin,
            "void: only " + results.finished() + " games finished, at least " + settings.gamesMin + " are required");
        require(settings.players < 2 || settings.gamesMin == 0 || results.confirmed() > 0,
            "void: no result was confirmed by a second player");
        require(counts.commandsAcknowledged >= acknowledgedMin,
            "void: only " + counts.commandsAcknowledged + " commands were acknowledged, at least " + acknowledgedMin +
            " are required");
        require(counts.checks >= settings.players,
            "void: the state was checked only " + counts.checks + " times");
        require(counts.inputsSent > 0 || settings.bots != null, "void: no input was sent");
    }

    private void checkErrors()
    {
        report(counts.commandsAcknowledgedLost, "%d acknowledged commands were lost");
        report(counts.eventsDuplicated, "%d events were duplicated or out of order");
        report(counts.eventsMissed, "%d events never arrived");
        report(counts.inputsLost, "%d acknowledged inputs were lost");
        report(counts.inputsDuplicated, "%d inputs were applied twice");
        report(results.disputed(), "the players of %d games received different results");
        report(counts.problems, "there were %d unexpected refusals or timeouts");
        report(counts.scriptsFailed, "the script has failed for %d bots");
    }

    private void checkCoins(final CoinCounts coins)
    {
        require(!settings.hasAccounts || settings.gamesMin == 0 || settings.bots != null || coins.granted() > 0,
            "void: no coin was granted");
        report(coins.lost(), "%d coins were lost");
        report(coins.duplicated(), "%d coins were granted twice");
        report(coins.unchecked(), "%d coins were not checked, since their players could not read a balance");
    }

    private void require(final boolean holds, final String otherwise)
    {
        if (!holds)
        {
            errors.add(otherwise);
        }
    }

    private void report(final long count, final String format)
    {
        if (count > 0)
        {
            errors.add(String.format(Locale.ROOT, format, count));
        }
    }
}
