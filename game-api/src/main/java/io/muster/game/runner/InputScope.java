package io.muster.game.runner;

import java.util.AbstractSet;
import java.util.Collections;
import java.util.Iterator;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * The collections of a {@link CallInput}, with its assets and facts. A further component of that released record would
 * break record patterns, so this set carries the additions.
 */
final class InputScope extends AbstractSet<String>
{
    final UnaryOperator<String> facts;
    final int resultBytesMax;

    private final Set<String> collections;
    private final Set<String> assets;

    InputScope(
        final Set<String> collections,
        final Set<String> assets,
        final UnaryOperator<String> facts,
        final int resultBytesMax)
    {
        this.collections = collections;
        this.assets = assets;
        this.facts = facts;
        this.resultBytesMax = resultBytesMax;
    }

    boolean hasCollection(final String name)
    {
        return collections == null || collections.contains(name);
    }

    boolean hasAsset(final String name)
    {
        return assets == null || assets.contains(name);
    }

    @Override
    public Iterator<String> iterator()
    {
        return collections == null ? Collections.emptyIterator() : collections.iterator();
    }

    @Override
    public int size()
    {
        return collections == null ? 0 : collections.size();
    }
}
