package io.muster.client;

import io.muster.codecs.ConditionTest;
import io.muster.codecs.FindEncoder;
import io.muster.codecs.Keyword;

import java.util.ArrayList;
import java.util.List;

/**
 * Conditions on the attributes and tags of instances for {@link Player#find}. All of them must hold. Immutable; each
 * method returns a new filter.
 */
public final class InstanceFilter
{
    /** Matches all instances. */
    public static final InstanceFilter ANY = new InstanceFilter(List.of());

    /** Maximum number of conditions. */
    public static final int CONDITIONS_MAX = 6;

    private record Condition(long field, ConditionTest test, long low, long high)
    {
    }

    private final List<Condition> conditions;

    private InstanceFilter(final List<Condition> conditions)
    {
        this.conditions = conditions;
    }

    /** Adds the condition that an attribute has this word as its value. */
    public InstanceFilter word(final String attribute, final String word)
    {
        return with(new Condition(Keyword.of(attribute), ConditionTest.EQUAL, Keyword.of(word), 0));
    }

    /** Adds the condition that an attribute is a number from low to high, both inclusive. */
    public InstanceFilter number(final String attribute, final long low, final long high)
    {
        return with(new Condition(Keyword.of(attribute), ConditionTest.RANGE, low, high));
    }

    /** Adds the condition that the instance has this tag. */
    public InstanceFilter tag(final String tag)
    {
        return with(new Condition(Keyword.of(tag), ConditionTest.TAGGED, 0, 0));
    }

    void encode(final FindEncoder message)
    {
        final FindEncoder.ConditionsEncoder group = message.conditionsCount(conditions.size());
        for (int i = 0; i < conditions.size(); i++)
        {
            final Condition condition = conditions.get(i);
            group.next().field(condition.field).low(condition.low).high(condition.high).test(condition.test);
        }
    }

    private InstanceFilter with(final Condition condition)
    {
        if (conditions.size() == CONDITIONS_MAX)
        {
            throw new IllegalArgumentException("a search has at most " + CONDITIONS_MAX + " conditions");
        }
        final List<Condition> all = new ArrayList<>(conditions);
        all.add(condition);
        return new InstanceFilter(List.copyOf(all));
    }
}
