package io.muster.game.runner;

import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * A copy of a document's fields for a step of {@code upgrade}. The copy notices if the step computes a field, at any
 * depth, from that field's own value. Such a field keeps its name but changes its meaning, for example its unit.
 */
final class WatchedFields extends AbstractMap<Object, Object>
{
    private final Map<Object, Object> fields = new LinkedHashMap<>();
    private final Set<Object> read = new HashSet<>();
    private final Runnable onRedefined;

    WatchedFields(final Map<?, ?> original, final Runnable onRedefined)
    {
        this.onRedefined = onRedefined;
        original.forEach((name, tree) -> fields.put(name, copyOf(tree)));
    }

    private Object copyOf(final Object tree)
    {
        return tree instanceof Map<?, ?> members ? new WatchedFields(members, onRedefined) :
            tree instanceof List<?> list ? new ArrayList<>(list.stream().map(this::copyOf).toList()) : tree;
    }

    @Override
    public Object get(final Object name)
    {
        if (fields.containsKey(name))
        {
            read.add(name);
        }
        return fields.get(name);
    }

    @Override
    public Object remove(final Object name)
    {
        get(name);
        return fields.remove(name);
    }

    @Override
    public Object put(final Object name, final Object value)
    {
        if (read.contains(name))
        {
            onRedefined.run();
        }
        return fields.put(name, value);
    }

    @Override
    public void replaceAll(final BiFunction<? super Object, ? super Object, ?> change)
    {
        List.copyOf(fields.keySet()).forEach((name) -> put(name, change.apply(name, get(name))));
    }

    @Override
    public Set<Entry<Object, Object>> entrySet()
    {
        return fields.entrySet();
    }
}
