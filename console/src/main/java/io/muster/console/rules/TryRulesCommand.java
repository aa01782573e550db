package io.muster.console.rules;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.command.JsonFileOption;
import io.muster.console.command.MusterCommand;
import io.muster.console.command.OptionRange;
import io.muster.match.language.QueueDefinition;
import io.muster.match.offline.OfflineRun;
import io.muster.match.offline.RecordedTicket;
import io.muster.match.report.Explainer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Runs a rule set on a file of tickets. */
@Command(
    name = "try",
    header = "Run rules on a file of tickets, and explain the result.",
    description = {
        "A ticket has an id, the second of its creation (at), attributes and latencies. A party has a list of" +
            " players instead. A count makes several alike. See docs/reference/match-rules.md."
    },
    footer = {
        "  ./muster match try docs/examples/duel.json docs/examples/tickets.json"
    })
public final class TryRulesCommand implements MusterCommand
{
    @Spec
    private CommandSpec spec;

    @Parameters(index = "0", paramLabel = "RULES",
        description = "a queue or a rule set, in any language of match import")
    private Path rules;

    @Parameters(index = "1", paramLabel = "TICKETS",
        description = "tickets in JSON, also as FlexMatch or PlayFab has them")
    private Path ticketFile;

    @Option(names = "--explain", paramLabel = "N", defaultValue = "20",
        description = "matches and other outcomes to explain")
    @OptionRange(min = 0, max = 1_000_000)
    private int explainedMax;

    @Mixin
    private JsonFileOption json;

    @Override
    public Integer call()
    {
        final PrintWriter out = spec.commandLine().getOut();
        final QueueDefinition definition = RuleFiles.read(rules, spec);
        final List<String> notes = new ArrayList<>(definition.notes);
        final List<RecordedTicket> tickets = RuleFiles.readTickets(ticketFile, definition, notes, spec);
        final OfflineRun run = RuleFiles.run(definition, tickets, explainedMax, spec);
        final String indent = System.lineSeparator() + "  ";
        run.matches.stream().limit(explainedMax).forEach((match) -> out.println(
            "Match at " + Explainer.seconds(match.timeMs()) + ": " + String.join(indent, match.explanation())));
        run.unmatched.stream().limit(explainedMax)
            .collect(Collectors.groupingBy((it) -> it.outcome() + " at " + Explainer.seconds(it.timeMs()) + indent +
            String.join(indent, it.explanation()), LinkedHashMap::new,
            Collectors.mapping(OfflineRun.UnmatchedTicket::ticket, Collectors.joining(", "))))
            .forEach((text, names) -> out.println(names + ": " + text));
        final ObjectNode summary = run.summary();
        out.println("Tickets: " + tickets.size() + ", matches: " + run.matches.size() + ", timed out: " + summary.get(
            "timedOut") + ", cancelled: " + summary.get("cancelled") + ", refused: " + summary.get("refused") + ".");
        json.write(new TreeMap<>(
            Map.of("summary", summary, "matches", run.matches, "unmatched", run.unmatched, "notes", notes)));
        return 0;
    }
}
