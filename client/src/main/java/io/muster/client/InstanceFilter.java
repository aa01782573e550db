package io.muster.client;

import io.muster.codecs.ConditionTest;
import io.muster.codecs.Keyword;
import io.muster.codecs.player.Messages.Find;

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

    final List<Find.ConditionsEntry> conditions;

    private InstanceFilter(final List<Find.ConditionsEntry> conditions)
    {
        this.conditions = conditions;
    }

    /** Adds the condition that an attribute has this word as its value. */
    public InstanceFilter word(final String attribute, final String word)
    {
        return with(Keyword.of(attribute), ConditionTest.EQUAL, Keyword.of(word), 0);
    }

    /** Adds the condition that an attribute is a number from low to high, both inclusive. */
    public InstanceFilter number(final String attribute, final long low, final long high)
    {
        return with(Keyword.of(attribute), ConditionTest.RANGE, low, high);
    }

    /** Adds the condition that the instance has this tag. */
    public InstanceFilter tag(final String tag)
    {
        return with(Keyword.of(tag), ConditionTest.TAGGED, 0, 0);
    }

    private InstanceFilter with(final long field, final ConditionTest test, final long low, final long high)
    {
        if (conditions.size() == CONDITIONS_MAX)
        {
            throw new IllegalArgumentException("a search has at most " + CONDITIONS_MAX + " conditions");
        }
        final List<Find.ConditionsEntry> all = new ArrayList<>(conditions);
        all.add(new Find.ConditionsEntry().field(Keyword.text(field)).test(test).low(low).high(high));
        return new InstanceFilter(List.copyOf(all));
    }
}
