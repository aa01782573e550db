package io.muster.match.rule;

import io.muster.match.ticket.Lineup;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** The rule type {@code compound}: a logical statement about other rules. */
public record Compound(Connective connective, List<Rule> parts) implements Condition
{
    /** A logical operator. {@code xor} holds if exactly one part does. */
    public enum Connective
    {
        AND, OR, NOT, XOR;

        public boolean holds(final int holding, final int parts)
        {
            return switch (this)
            {
                case AND -> holding == parts;
                case OR -> holding > 0;
                case NOT -> holding == 0;
                case XOR -> holding == 1;
            };
        }
    }

    @Override
    public boolean test(final Lineup lineup, final int stage, final boolean isComplete)
    {
        int holding = 0;
        for (int i = 0; i < parts.size(); i++)
        {
            holding += parts.get(i).test(lineup, stage, isComplete) ? 1 : 0;
        }
        // A part that may hold may also fail later.
        return isComplete || connective == Connective.AND ? connective.holds(holding, parts.size()) :
            connective == Connective.NOT || holding > 0;
    }

    @Override
    public String describe(final Lineup lineup, final int stage)
    {
        return parts.stream().map((part) -> (part.name().isEmpty() ? "" :
            part.name() + (part.test(lineup, stage, true) ? " holds: " : " fails: ")) + part.condition().describe(
            lineup, stage)).collect(Collectors.joining("; ", connective.name().toLowerCase(Locale.ROOT) + "(", ")"));
    }
}
