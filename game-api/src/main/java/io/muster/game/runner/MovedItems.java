package io.muster.game.runner;

import io.muster.game.old.OldJarRule;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Follows the items with unknown fields that move as copies between the documents and timers of one account, within one
 * run of a call or one step of a game. Not thread-safe.
 * <p>
 * A new item continues the item with its key that an earlier save has removed. If the copy is saved first, it may as
 * well be a second item. A call is then refused when it removes the original. A game cannot be refused there, since
 * the copy may be in an earlier write, and the player would own both. So in a game, an item with an {@code id}
 * continues the only loaded item with that id.
 */
final class MovedItems
{
    /** By type and key: the loaded items that have an id, and the items that have left or entered a document. */
    private final Map<Object, Map<String, RecordNode>> loadedByDocument = new HashMap<>();
    private final Map<Object, List<RecordNode>> removed = new HashMap<>();
    private final Map<Object, List<NewItem>> arrived = new HashMap<>();

    /** The records of the documents that have something unknown, by collection and name. */
    private final Map<String, List<RecordNode>> documents = new HashMap<>();
    private final boolean isAtomic;

    /** @param source the stored members that the item continues, or null. */
    private record NewItem(Map<?, ?> source)
    {
    }

    /** @param isAtomic true if all saves are stored together, or none. */
    MovedItems(final boolean isAtomic)
    {
        this.isAtomic = isAtomic;
    }

    void onLoaded(final String document, final List<RecordNode> nodes)
    {
        if (nodes.stream().anyMatch(RecordNode::hasUnknown))
        {
            documents.put(document, nodes);
            nodes.stream().filter((it) -> it.form.hasId()).forEach((it) ->
                loadedByDocument.computeIfAbsent(keyOf(it), (same) -> new HashMap<>()).put(document, it));
        }
    }

    /** @throws IllegalArgumentException in doubt. */
    void onDeleted(final String document)
    {
        documents.getOrDefault(document, List.of()).forEach(this::remove);
        documents.computeIfPresent(document, (same, nodes) -> List.of());
    }

    /**
     * Adds the sources of the moved items of a value to its origins.
     *
     * @param newRoot the outermost record, or null if it replaces a document.
     * @throws IllegalArgumentException in doubt.
     */
    void onSaved(
        final String document, final RecordNode newRoot, final RecordPairs pairs, final Map<Object, Map<?, ?>> origins)
    {
        if (documents.isEmpty())
        {
            return;
        }
        final List<RecordNode> added = new ArrayList<>(pairs.added());
        final List<RecordNode> gone = pairs.removed();
        Optional.ofNullable(newRoot).ifPresent((it) -> added.add(0, it));
        added.removeIf((it) -> it.form.key.isEmpty());
        // Loaded objects come first, so that no namesake takes their fields.
        final List<RecordNode> copies = added.stream().filter((it) -> !origins.containsKey(it.members)).toList();
        added.stream().filter((it) -> origins.containsKey(it.members)).forEach((it) -> add(it, origins));
        for (final RecordNode copy : copies)
        {
            if (!origins.containsKey(copy.members))
            {
                originalOf(copy, copies, document).ifPresent((original) -> link(original, copy, origins));
            }
            add(copy, origins);
        }
        gone.forEach(this::remove);
    }

    private Optional<RecordNode> originalOf(final RecordNode copy, final List<RecordNode> copies, final String document)
    {
        final Object key = keyOf(copy);
        final List<RecordNode> originals = removed.getOrDefault(key, List.of());
        if (originals.stream().anyMatch(MovedItems::carriesUnknown))
        {
            requireSure(originals.stream().map((it) -> it.members).distinct().count() == 1 &&
                copies.stream().dropWhile((it) -> it != copy).map(MovedItems::keyOf).filter(key::equals).count() <=
                originals.size(), originals.get(0));
            return Optional.of(originals.get(0));
        }
        final Map<String, RecordNode> loaded = loadedByDocument.getOrDefault(key, Map.of());
        return refusesDoubt(copy) || loaded.size() != 1 || loaded.containsKey(document) ?
            Optional.empty() : loaded.values().stream().findAny();
    }

    private static void link(final RecordNode original, final RecordNode copy, final Map<Object, Map<?, ?>> origins)
    {
        final List<RecordNode> parts = RecordNode.allIn(copy.members, copy.type);
        final RecordPairs pairs = new RecordPairs(RecordNode.allIn(original.members, copy.type), parts, origins);
        parts.forEach((it) -> origins.compute(it.members, (same, earlier) -> pairs.sourceOf(it)));
    }

    private void add(final RecordNode item, final Map<Object, Map<?, ?>> origins)
    {
        final Map<?, ?> source = origins.get(item.members);
        final List<RecordNode> originals = removed.getOrDefault(keyOf(item), List.of());
        originals.stream().filter((it) -> it.members.equals(source)).findFirst().ifPresentOrElse(originals::remove,
            () -> arrived.computeIfAbsent(keyOf(item), (same) -> new ArrayList<>()).add(new NewItem(source)));
    }

    private void remove(final RecordNode item)
    {
        final List<NewItem> earlier = arrived.getOrDefault(keyOf(item), new ArrayList<>());
        if (!earlier.remove(new NewItem(item.members)))
        {
            requireSure(!earlier.contains(new NewItem(null)) || !carriesUnknown(item), item);
            removed.computeIfAbsent(keyOf(item), (same) -> new ArrayList<>()).add(item);
        }
    }

    private static boolean carriesUnknown(final RecordNode item)
    {
        return RecordNode.allIn(item.members, item.type).stream().anyMatch(RecordNode::hasUnknown);
    }

    private static Object keyOf(final RecordNode item)
    {
        return List.of(item.type, item.form.key.stream().map(item.members::get).toList());
    }

    private boolean refusesDoubt(final RecordNode item)
    {
        return isAtomic && !OldJarRule.GUESSED_ITEMS.holdsFor(item.type);
    }

    private void requireSure(final boolean isSure, final RecordNode item)
    {
        if (!isSure && refusesDoubt(item))
        {
            throw RecordPairs.doubtAbout(item);
        }
    }
}
