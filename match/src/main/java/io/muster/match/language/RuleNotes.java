package io.muster.match.language;

import io.muster.match.expression.Aggregate;
import io.muster.match.expression.Aggregate.AggregateFunction;
import io.muster.match.expression.Expression;
import io.muster.match.expression.ListContents;
import io.muster.match.expression.PlayerPath;
import io.muster.match.json.JsonValue;
import io.muster.match.rule.CollectionCount;
import io.muster.match.rule.CollectionCount.CollectionOperation;
import io.muster.match.rule.Comparison;
import io.muster.match.rule.Compound;
import io.muster.match.rule.Condition;
import io.muster.match.rule.Distance;
import io.muster.match.rule.Latency;
import io.muster.match.rule.Rule;
import io.muster.match.rule.SimilarParties;
import io.muster.match.rule.Uniformity;

import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** Notes the compiled rules that can never fail, and those that probably test something else than was meant. */
record RuleNotes(int stages)
{
    private static final String USE_FLATTEN = "; use flatten(...) to compare the players of all teams";

    void check(final Rule rule, final JsonValue json)
    {
        final String reason = always((stage) -> !rule.isEnabled(stage)) ? "it is never enabled" : whyAlwaysTrue(rule);
        if (reason != null)
        {
            json.note(rule.name() + " can never fail: " + reason);
        }
        else
        {
            noteMeaning(rule.condition(), json);
        }
        // A collection rule with several measurements is compiled into a compound.
        if (reason == null && json.has("measurements") && rule.condition() instanceof Compound compound)
        {
            compound.parts().forEach((part) -> noteMeaning(part.condition(), json));
        }
    }

    private boolean always(final IntPredicate holdsAtStage)
    {
        return IntStream.range(0, stages).allMatch(holdsAtStage);
    }

    private String whyAlwaysTrue(final Rule rule)
    {
        final Condition condition = rule.condition();
        if (condition instanceof Uniformity uniformity)
        {
            return ofUniformity(uniformity.measurements());
        }
        if (condition instanceof Comparison comparison)
        {
            return ofComparison(comparison);
        }
        if (condition instanceof Distance distance && always((stage) -> distance.min().at(stage) <= 0))
        {
            return always((stage) -> Double.isInfinite(distance.max().at(stage))) ? "every distance is allowed" :
                ofSameValue(distance.measurements(), distance.reference());
        }
        if (condition instanceof CollectionCount count && always(count::allowsEveryCount))
        {
            return "every possible count is allowed";
        }
        if (condition instanceof SimilarParties parties)
        {
            return parties.teams().size() == 1 || parties.teams().stream().allMatch((team) -> team.capacity() == 1) ?
                "it needs several teams with room for a party" : null;
        }
        return condition instanceof Compound && !Contradictions.mayBe(false, rule) ? "its statement is always true" :
            null;
    }

    private static String ofUniformity(final List<Expression> measurements)
    {
        if (measurements.stream().allMatch((it) -> it.depth() == 2 && it.hasSingleItems()))
        {
            return "it is tested within each team, and the teams have one player" + USE_FLATTEN;
        }
        return measurements.size() == 1 && isSingle(measurements.get(0)) ?
            "it has only one value, and no referenceValue to compare it with" : null;
    }

    private String ofComparison(final Comparison comparison)
    {
        final Expression reference = comparison.reference();
        if (comparison.operator().allowsGreater() && reference.path() == null && isSingle(reference) &&
            comparison.measurements().stream().allMatch(RuleNotes::isCount) &&
            always((stage) -> reference.evaluate(null, stage).get(0) < (comparison.operator().allowsEqual() ?
            Condition.TOLERANCE : 0)))
        {
            return "a count is never negative";
        }
        return comparison.operator().allowsEqual() ? ofSameValue(comparison.measurements(), reference) : null;
    }

    private static boolean isCount(final Expression expression)
    {
        return applies(AggregateFunction.COUNT, expression) ||
            expression instanceof ListContents contents && contents.isCount();
    }

    private static String ofSameValue(final List<Expression> measurements, final Expression reference)
    {
        return isSingle(reference) && measurements.stream().allMatch((it) -> core(it).isSameAs(core(reference))) ?
            "the measurement and the referenceValue are the same value" : null;
    }

    /** Returns an expression without the functions that return their only argument unchanged. */
    private static Expression core(final Expression expression)
    {
        return expression instanceof Aggregate aggregate && isSingle(aggregate.argument()) &&
            !applies(AggregateFunction.COUNT, aggregate) && !applies(AggregateFunction.STDDEV, aggregate) ?
            core(aggregate.argument()) : expression;
    }

    private static boolean isSingle(final Expression expression)
    {
        return expression.depth() < 2 && expression.hasSingleItems();
    }

    private static boolean applies(final AggregateFunction function, final Expression expression)
    {
        return expression instanceof Aggregate aggregate && aggregate.function() == function;
    }

    private void noteMeaning(final Condition condition, final JsonValue json)
    {
        if (condition instanceof Uniformity uniformity)
        {
            noteUniformity(uniformity.measurements(), json.get("measurements"));
        }
        else if (condition instanceof Comparison comparison && !comparison.operator().symbol().equals("!="))
        {
            noteReference(comparison.measurements(), comparison.reference(), json);
        }
        else if (condition instanceof Distance distance)
        {
            noteReference(distance.measurements(), distance.reference(), json);
        }
        else if (condition instanceof CollectionCount count)
        {
            noteCollection(count, json);
        }
        else if (condition instanceof Latency latency && json.has("distanceReference") &&
            always((stage) -> Double.isInfinite(latency.distanceMax().at(stage))))
        {
            json.get("distanceReference").note("not used without maxDistance");
        }
    }

    private static void noteCollection(final CollectionCount count, final JsonValue json)
    {
        final Expression measurement = count.measurement();
        if (count.operation() == CollectionOperation.INTERSECTION && measurement instanceof PlayerPath &&
            (measurement.depth() == 2 || measurement.hasSingleItems()))
        {
            json.get("measurements").note((measurement.hasSingleItems() ? "each list is intersected only with itself" :
                "the lists are intersected within each team") + USE_FLATTEN);
        }
        if (count.operation() == CollectionOperation.CONTAINS && !isSingle(count.reference()) &&
            count.reference().path() == null)
        {
            json.get("referenceValue").note("has several values; a player counts if it has any of them");
        }
    }

    private static void noteUniformity(final List<Expression> measurements, final JsonValue json)
    {
        if (measurements.stream().anyMatch((it) -> it.depth() == 2))
        {
            json.note("the values are compared within each team" + USE_FLATTEN);
        }
        else if (measurements.stream().map((it) -> it.path().attribute()).distinct().count() > 1)
        {
            json.note("the values of different attributes are compared with each other; a rule for each keeps them" +
                " apart");
        }
    }

    private static void noteReference(final List<Expression> measurements, final Expression reference,
        final JsonValue json)
    {
        if (!isSingle(reference))
        {
            json.get("referenceValue").note("has several values; each measured value must pass against all of them");
        }
        if (measurements.stream().anyMatch((it) -> applies(AggregateFunction.STDDEV, it) &&
            ((Aggregate)it).argument().hasSingleItems()))
        {
            json.get("measurements").note("the stddev of one value is always 0" + USE_FLATTEN);
        }
    }
}
