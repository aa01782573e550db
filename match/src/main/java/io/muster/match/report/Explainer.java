package io.muster.match.report;

import io.muster.match.expression.Values;
import io.muster.match.pool.MatchQuality;
import io.muster.match.pool.TicketPool;
import io.muster.match.rule.Rule;
import io.muster.match.rule.RuleSet;
import io.muster.match.ticket.Lineup;
import io.muster.match.ticket.Ticket;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Explains matches and waits in sentences, with the rules and the search that make the matches. */
public final class Explainer
{
    private static final int OTHERS_MAX = 3;
    private static final int NAMES_MAX = 12;
    /** The running instances with the nearest keys in which a ticket is tried. */
    private static final int INSTANCES_MAX = 256;
    private static final String ONE_RULE = "one rule prevents ";
    private static final String SEVERAL_RULES = "several rules prevent ";

    private final RuleSet rules;
    private final TicketPool pool;
    private final LongFunction<String> names;

    /** @param names returns the name of a user. */
    public Explainer(final RuleSet rules, final TicketPool pool, final LongFunction<String> names)
    {
        this.rules = rules;
        this.pool = pool;
        this.names = names;
    }

    /**
     * Returns the teams, each rule with its value and limit, and the reasons against the nearest other tickets of that
     * time that the pool still has.
     */
    public List<String> ofMatch(final Lineup match, final long madeMs)
    {
        final List<String> lines = new ArrayList<>();
        final List<Ticket> tickets = IntStream.range(0, match.count()).mapToObj(match::ticket).toList();
        tickets.forEach((ticket) -> ticket.stage = rules.stageAt(madeMs - ticket.createdMs));
        final int stage = rules.stageOf(match);
        final String region = new String(rules.regionOf(match), StandardCharsets.UTF_8);
        final LongSummaryStatistics ages =
            tickets.stream().mapToLong((ticket) -> Math.max(0, madeMs - ticket.createdMs)).summaryStatistics();
        lines.add(teamsOf(match));
        lines.add(String.format(Locale.ROOT, "quality %.2f%s; its %s ticket had waited %s, so the limits from %s apply",
            MatchQuality.of(rules, match), region.isEmpty() ? "" : " in " + region.replaceAll("\\p{Cc}", "?"),
            rules.algorithm.usesOldest() ? "oldest" : "newest",
            seconds(rules.algorithm.usesOldest() ? ages.getMax() : ages.getMin()), seconds(rules.stageMs(stage))));
        rules.rules.forEach((rule) -> lines.add(describe(rule, match, stage)));
        final List<Ticket> others = new ArrayList<>();
        pool.forEach(others::add);
        others.stream().filter((it) -> it.createdMs <= madeMs && !it.isBackfill() && !tickets.contains(it))
            .sorted(Comparator.comparingDouble((it) -> Math.abs(it.key - match.ticket(0).key))).limit(OTHERS_MAX)
            .forEach(
                (it) -> lines.add("not " + names.apply(it.first.userId) + ": " + reasonAgainst(it, match, madeMs)));
        return lines;
    }

    private String reasonAgainst(final Ticket other, final Lineup match, final long madeMs)
    {
        final short presentStage = other.stage;
        other.stage = rules.stageAt(madeMs - other.createdMs);
        String reason = "no ticket of its size could make room";
        for (int replaced = match.count() - 1; replaced > 0; replaced--)
        {
            if (match.ticket(replaced).players == other.players)
            {
                final Lineup changed = rules.newLineup();
                boolean isBlocked = false;
                for (int i = 0; i < match.count(); i++)
                {
                    changed.add(i == replaced ? other : match.ticket(i), match.teamOf(i));
                    isBlocked |= i != replaced && other.conflictsWith(match.ticket(i));
                }
                final List<Rule> failed = failedBy(changed);
                final String name = names.apply(match.ticket(replaced).first.userId);
                if (!isBlocked && failed.isEmpty())
                {
                    reason = "it fits too, but " + name + " came first by " +
                        (rules.algorithm.orders().isEmpty() ? "age or by a nearer key" : "the sort rules");
                    break;
                }
                reason = isBlocked ? "a block list forbids it" :
                    "in place of " + name + " it fails " + describe(failed.get(0), changed, rules.stageOf(changed));
            }
        }
        other.stage = presentStage;
        return reason;
    }

    /**
     * Returns what keeps a ticket from the free seats of running instances and from a new match, and what would have to
     * relax.
     *
     * @param instanceIds returns the instance of a ticket with free seats.
     */
    public List<String> ofWaiting(final Ticket ticket, final long nowMs, final ToLongFunction<Ticket> instanceIds)
    {
        pool.update(nowMs);
        final List<Ticket> instances = new ArrayList<>();
        pool.forEach((it) -> instances.addAll(it.isBackfill() ? List.of(it) : List.of()));
        final List<String> lines = new ArrayList<>();
        instances.stream().sorted(Comparator.comparingDouble((it) -> Math.abs(it.key - ticket.key)))
            .limit(INSTANCES_MAX).map((it) -> ofFreeSeat(ticket, it, "instance " + instanceIds.applyAsLong(it)))
            .sorted(Comparator.comparingInt(List::size)).limit(OTHERS_MAX).forEach(lines::addAll);
        if (instances.size() > OTHERS_MAX)
        {
            lines.add("further instances with free seats: " + (instances.size() - OTHERS_MAX));
        }
        lines.addAll(ofNewMatch(ticket, nowMs, !instances.isEmpty()));
        return lines;
    }

    private List<String> ofFreeSeat(final Ticket ticket, final Ticket instance, final String name)
    {
        final Lineup best = IntStream.range(0, rules.shape.teams().size())
            .mapToObj((team) -> filled(instance, ticket, team))
            .filter((it) -> ticket.players <= instance.seatsFree && rules.shape.fits(it, rules.stageOf(it)))
            .min(Comparator.comparingInt((it) -> failedBy(it).size())).orElse(null);
        if (ticket.conflictsWith(instance))
        {
            return List.of(name + " has a free seat, but", ticket.hasFormerPlayerOf(instance) ?
                "  a player of the ticket has left that match, or its game has declined the player" :
                "  a block list forbids it");
        }
        if (best == null)
        {
            return List.of(name + " has a free seat, but",
                "  the sizes of its teams allow no ticket of " + ticket.players + " alone");
        }
        return failedBy(best).isEmpty() ? List.of("the rules allow a free seat of " + name + " now") :
            obstacles(name + " has a free seat, but " + (failedBy(best).size() == 1 ? ONE_RULE : SEVERAL_RULES), best);
    }

    private Lineup filled(final Ticket instance, final Ticket ticket, final int team)
    {
        final Lineup lineup = new Lineup(rules.shape.teams().size(), instance.players + ticket.players);
        lineup.add(instance, 0);
        lineup.add(ticket, team);
        return lineup;
    }

    private List<String> ofNewMatch(final Ticket ticket, final long nowMs, final boolean hasFreeSeats)
    {
        if (pool.tryRules(ticket, rules.rules, nowMs) != null)
        {
            return List.of("the rules allow a match now");
        }
        final Lineup nearest = pool.tryRules(ticket, List.of(), nowMs);
        if (nearest == null)
        {
            return List.of(tooFew(ticket, hasFreeSeats));
        }
        final List<String> lines = new ArrayList<>();
        for (final Rule rule : rules.rules)
        {
            final Lineup match = pool.tryRules(ticket, rules.rules.stream().filter((it) -> it != rule).toList(), nowMs);
            if (match != null)
            {
                lines.addAll(obstacles(ONE_RULE, match));
            }
        }
        return lines.isEmpty() ? obstacles(SEVERAL_RULES, nearest) : lines;
    }

    private List<String> obstacles(final String heading, final Lineup match)
    {
        final List<String> lines = new ArrayList<>(List.of(heading + teamsOf(match)));
        failedBy(match).forEach(
            (rule) -> lines.add("  " + describe(rule, match, rules.stageOf(match)) + "; " + outlook(rule, match)));
        return lines;
    }

    private String outlook(final Rule rule, final Lineup match)
    {
        final int[] stages = IntStream.range(0, match.count()).map((i) -> match.ticket(i).stage).toArray();
        int stage = rules.stageOf(match);
        while (stage < rules.stages() && !rule.test(match, stage, true))
        {
            stage++;
            for (int i = 0; i < stages.length; i++)
            {
                match.ticket(i).stage = (short)Math.max(stages[i], stage);
            }
        }
        for (int i = 0; i < stages.length; i++)
        {
            match.ticket(i).stage = (short)stages[i];
        }
        return stage == rules.stages() ? "no expansion goes that far" : "it relaxes enough when the " +
            (rules.algorithm.usesOldest() ? "oldest" : "newest") + " ticket has waited " +
            seconds(rules.stageMs(stage));
    }

    private String tooFew(final Ticket ticket, final boolean hasFreeSeats)
    {
        final int[] players = { 0 };
        pool.forEach((it) -> players[0] += it.isBackfill() ? 0 : it.players);
        final int needed = rules.shape.playersMin(ticket.stage);
        if (players[0] >= needed)
        {
            return players[0] + " players wait, but their parties, block lists or ages do not fill the teams";
        }
        final String shortage = hasFreeSeats ? "a new match has " + players[0] + " of its " + needed + " players" :
            "too few players: " + players[0] + " of " + needed;
        return shortage + IntStream.range(ticket.stage, rules.stages())
            .filter((stage) -> rules.shape.playersMin(stage) <= players[0])
            .mapToObj((stage) -> "; they are enough after " + seconds(rules.stageMs(stage))).findFirst().orElse("");
    }

    private List<Rule> failedBy(final Lineup match)
    {
        return rules.rules.stream().filter((rule) -> !rule.test(match, rules.stageOf(match), true)).toList();
    }

    private static String describe(final Rule rule, final Lineup match, final int stage)
    {
        return rule.name() + ": " + (rule.isEnabled(stage) ? rule.condition().describe(match, stage) :
            "optional at this age");
    }

    private String teamsOf(final Lineup match)
    {
        return IntStream.range(0, match.teamCount()).filter((team) -> match.size(team) > 0).mapToObj((team) ->
            rules.shape.teams().get(team).name() + " [" + namesOf(match, team) + "]")
            .collect(Collectors.joining(" v "));
    }

    private String namesOf(final Lineup match, final int team)
    {
        final String shown = IntStream.range(0, Math.min(NAMES_MAX, match.size(team)))
            .mapToObj((i) -> names.apply(match.member(team, i).userId)).collect(Collectors.joining(", "));
        return match.size(team) > NAMES_MAX ? shown + " and " + (match.size(team) - NAMES_MAX) + " more" : shown;
    }

    /** Formats a time in tenths of a second. */
    public static String seconds(final long ms)
    {
        return Values.format(Math.round(ms / 100.0) / 10.0) + " s";
    }
}
