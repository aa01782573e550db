package io.muster.match.language;

import io.muster.match.expression.Expression;
import io.muster.match.expression.Limit;
import io.muster.match.expression.PlayerPath;
import io.muster.match.json.JsonValue;
import io.muster.match.rule.CollectionCount;
import io.muster.match.rule.Comparison;
import io.muster.match.rule.Compound;
import io.muster.match.rule.Condition;
import io.muster.match.rule.Distance;
import io.muster.match.rule.Rule;
import io.muster.match.rule.RuleSet;
import io.muster.match.rule.Uniformity;
import io.muster.match.ticket.Lineup;
import io.muster.match.ticket.Member;
import io.muster.match.ticket.Ticket;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds rule sets that no tickets can satisfy before they time out. It examines limits, sizes, roles, comparisons with
 * constants and compound statements. Other contradictions show in the explanation of a waiting ticket.
 */
final class Contradictions
{
    private static final int SIZES_TRIED_MAX = 100_000;
    private static final int STATEMENT_RULES_MAX = 10;

    private final RuleSet ruleSet;
    private final Declarations declared;
    private final Lineup lineup;
    private final Ticket player;
    private List<Rule> rules;
    private int stage;
    private int sizesTried;

    Contradictions(final RuleSet ruleSet, final Declarations declared)
    {
        this.ruleSet = ruleSet;
        this.declared = declared;
        lineup = ruleSet.newLineup();
        final Member member = new Member();
        member.values = new double[1];
        player = new Ticket().of(member);
    }

    void check(final JsonValue json, final long timeoutMs)
    {
        Optional<String> reason = Optional.of("");
        for (stage = 0; stage < ruleSet.stages() && ruleSet.stageMs(stage) < timeoutMs && reason.isPresent(); stage++)
        {
            lineup.clear();
            rules = ruleSet.rules.stream().filter((rule) -> rule.isEnabled(stage)).toList();
            reason = rules.stream().map(this::ofRule).filter(Objects::nonNull).findFirst().or(this::ofSizes);
        }
        json.requirePossible(reason.isEmpty(), reason.orElse(""));
    }

    private String ofRule(final Rule rule)
    {
        for (final String property : List.of("Distance", "Count", "Latency"))
        {
            final Limit min = declared.limits.get("rules[" + rule.name() + "].min" + property);
            final Limit max = declared.limits.get("rules[" + rule.name() + "].max" + property);
            if (max != null && max.at(stage) < Math.max(0, min == null ? 0 : min.at(stage)))
            {
                return "max" + property + " of " + rule.name() + " is below " +
                    (max.at(stage) < 0 ? "0" : "min" + property);
            }
        }
        if (rule.condition() instanceof CollectionCount && !rule.test(lineup, stage, false))
        {
            return "the teams have too few seats for the minCount of " + rule.name() +
                " and of other rules on its attribute";
        }
        if (!mayBe(true, rule))
        {
            return "the statement of " + rule.name() + " is never true";
        }
        return rules.stream().filter((other) -> exclude(rule.condition(), other.condition()))
            .map((other) -> rule.name() + " contradicts " + other.name()).findFirst().orElse(null);
    }

    private boolean exclude(final Condition first, final Condition second)
    {
        if (first instanceof Uniformity one && second instanceof Uniformity other)
        {
            return one.isEqual() != other.isEqual() && areSame(one.measurements(), other.measurements(), 2);
        }
        if (first instanceof Comparison one && second instanceof Comparison other && one.reference().path() == null &&
            other.reference().path() == null && areSame(one.measurements(), other.measurements(), 1))
        {
            final double a = one.reference().evaluate(lineup, stage).get(0);
            final double b = other.reference().evaluate(lineup, stage).get(0);
            return DoubleStream.of(a, b, (a + b) / 2, -Double.MAX_VALUE, Double.MAX_VALUE)
                .noneMatch((it) -> one.operator().allows(it - a, it - a) && other.operator().allows(it - b, it - b));
        }
        return false;
    }

    private boolean areSame(final List<Expression> one, final List<Expression> other, final int playersMin)
    {
        final PlayerPath path = one.get(0).path();
        return one.get(0).isSameAs(other.get(0)) && path.playersMin(stage) >= playersMin &&
            (path.attribute() == null || !path.attribute().isOptional());
    }

    /** False if the statement of a compound rule has the other result whatever its rules give. */
    static boolean mayBe(final boolean result, final Rule rule)
    {
        final List<Rule> leaves = rule.leaves().distinct().toList();
        return leaves.size() > STATEMENT_RULES_MAX ||
            IntStream.range(0, 1 << leaves.size()).anyMatch((truth) -> isTrue(rule, leaves, truth) == result);
    }

    private static boolean isTrue(final Rule rule, final List<Rule> leaves, final int truth)
    {
        return rule.condition() instanceof Compound compound ? compound.connective()
            .holds((int)compound.parts().stream().filter((part) -> isTrue(part, leaves, truth)).count(),
            compound.parts().size()) : (truth & 1 << leaves.indexOf(rule)) != 0;
    }

    private Optional<String> ofSizes()
    {
        rules = rules.stream().filter(Contradictions::readsOnlySizes).toList();
        return hasSizes(0) ? Optional.empty() : Optional.of("no sizes of the teams satisfy " + Stream.concat(
            Stream.of("their limits"), rules.stream().map(Rule::name)).collect(Collectors.joining(" and ")));
    }

    private static boolean readsOnlySizes(final Rule rule)
    {
        final List<Expression> read = new ArrayList<>();
        if (rule.condition() instanceof Comparison comparison)
        {
            read.addAll(comparison.measurements());
            read.add(comparison.reference());
        }
        else if (rule.condition() instanceof Distance distance)
        {
            read.addAll(distance.measurements());
            read.add(distance.reference());
        }
        else if (rule.condition() instanceof Uniformity uniformity)
        {
            read.addAll(uniformity.measurements());
        }
        return !read.isEmpty() && read.stream().allMatch((it) -> it.path() == null || it.path().attribute() == null);
    }

    private boolean hasSizes(final int team)
    {
        if (team == lineup.teamCount())
        {
            return sizesTried++ > SIZES_TRIED_MAX || lineup.count() > 0 && ruleSet.shape.fits(lineup, stage) &&
                rules.stream().allMatch((rule) -> rule.test(lineup, stage, true));
        }
        boolean isFound = ruleSet.shape.sizeMin(team, stage) == 0 && hasSizes(team + 1);
        while (!isFound && lineup.size(team) < ruleSet.shape.sizeMax(team, stage))
        {
            lineup.add(player, team);
            isFound = sizesTried++ > SIZES_TRIED_MAX || lineup.size(team) >= ruleSet.shape.sizeMin(team, stage) &&
                hasSizes(team + 1);
        }
        while (lineup.size(team) > 0)
        {
            lineup.removeLast();
        }
        return isFound;
    }
}
