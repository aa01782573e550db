package io.muster.replay.instance;

import io.muster.replay.text.ValueText;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A change in the state of a typed game.
 *
 * @param field   its path, such as {@code heroes[3].hp}.
 * @param pattern the path without ids and indexes, such as {@code heroes[*].hp}.
 * @param before  {@link #ABSENT} if the element was added.
 * @param after   {@link #ABSENT} if the element was removed.
 */
record FieldChange(String field, String pattern, Object before, Object after)
{
    static final Object ABSENT = new Object();

    private static final int CHARS_MAX = 200;

    /** Returns the changes between two states, in the order of their fields. */
    static List<FieldChange> between(final Map<String, Object> before, final Map<String, Object> after)
    {
        final List<FieldChange> changes = new ArrayList<>();
        new FieldChange("", "", before, after).addLeavesTo(changes);
        return changes;
    }

    private void addLeavesTo(final List<FieldChange> changes)
    {
        if (before instanceof final Map<?, ?> old && after instanceof final Map<?, ?> now)
        {
            old.forEach((key, value) -> compare(key, value, now.containsKey(key) ? now.get(key) : ABSENT, changes));
            now.keySet().stream().filter((key) -> !old.containsKey(key))
                .forEach((key) -> compare(key, ABSENT, now.get(key), changes));
        }
        else if (before instanceof final List<?> old && after instanceof final List<?> now)
        {
            compareLists(old, now, changes);
        }
        else
        {
            changes.add(this);
        }
    }

    /** The common end is left out, so that the removal of one element does not change all later elements. */
    private void compareLists(final List<?> old, final List<?> now, final List<FieldChange> changes)
    {
        int oldEnd = old.size();
        int newEnd = now.size();
        int start = 0;
        while (start < Math.min(oldEnd, newEnd) && Objects.equals(old.get(start), now.get(start)))
        {
            start++;
        }
        while (start < Math.min(oldEnd, newEnd) && Objects.equals(old.get(oldEnd - 1), now.get(newEnd - 1)))
        {
            oldEnd--;
            newEnd--;
        }
        for (int i = start; i < Math.max(oldEnd, newEnd); i++)
        {
            compare(i, i < oldEnd ? old.get(i) : ABSENT, i < newEnd ? now.get(i) : ABSENT, changes);
        }
    }

    private void compare(final Object key, final Object old, final Object now, final List<FieldChange> changes)
    {
        if (!Objects.equals(old, now))
        {
            final boolean isName = ValueText.isWord(key);
            final String step =
                isName ? (field.isEmpty() ? "" : ".") + key : "[" + ValueText.of(key, CHARS_MAX) + "]";
            new FieldChange(field + step, pattern + (isName ? step : "[*]"), old, now).addLeavesTo(changes);
        }
    }

    @Override
    public String toString()
    {
        return field + (before == ABSENT ? " added " + ValueText.of(after, CHARS_MAX) :
            after == ABSENT ? " removed " + ValueText.of(before, CHARS_MAX) :
            " " + ValueText.of(before, CHARS_MAX) + " -> " + ValueText.of(after, CHARS_MAX));
    }
}
