package io.muster.game.runner;

import io.muster.game.Document;
import io.muster.game.old.OldJarRule;
import io.muster.game.old.PositionalMerge;

import java.lang.reflect.Type;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads and writes the documents and timers of one run of a call or step of a game. It remembers the tree of each
 * record that it has read, so an item keeps its unknown fields in another document or account. Not thread-safe.
 */
final class StoredValues
{
    /** Stands for the path of the timer that has fired. */
    private static final String TIMER = "timer";
    private static final PositionalMerge OLD_MERGE = new PositionalMerge((record) -> JsonValues.formOf(record).types,
        (tree, type) -> JsonValues.treeOf(JsonValues.LENIENT.valueOf(tree, type, "")));

    private final Map<Object, Map<?, ?>> origins;
    private final MovedItems moved;

    StoredValues()
    {
        this(new IdentityHashMap<>(), new MovedItems(true));
    }

    StoredValues(final Map<Object, Map<?, ?>> origins, final MovedItems moved)
    {
        this.origins = origins;
        this.moved = moved;
    }

    /** As {@link SavedDocuments#read}. */
    <T> T read(final Class<T> record, final Document document)
    {
        final String path = SavedDocuments.collectionOf(record);
        final boolean hidesConstants = !OldJarRule.UNREADABLE_CONSTANTS.holdsFor(record);
        try
        {
            final Object fields = UpgradeSteps.fieldsOf(record, document);
            final T value = record.cast(JsonValues.ofStore(hidesConstants, document == null ? null : origins)
                .valueOf(fields, record, path));
            moved.onLoaded(pathOf(document), RecordNode.allIn(fields, record));
            return value;
        }
        catch (final RuntimeException ex)
        {
            throw document != null ? new SavedDocuments.Unreadable(pathOf(document), "read", ex) :
                !(ex instanceof IllegalArgumentException) ? ex : new IllegalArgumentException(ex.getMessage() +
                "; a missing document needs valid defaults from static " + record.getSimpleName() + " initial()", ex);
        }
    }

    private static String pathOf(final Document document)
    {
        return document == null ? "" : document.collection() + "/" + document.name();
    }

    /** @throws SavedDocuments.Unreadable if an earlier save may have copied an item without its unknown fields. */
    void onDeleted(final String collection, final String name)
    {
        try
        {
            moved.onDeleted(collection + "/" + name);
        }
        catch (final IllegalArgumentException ex)
        {
            throw new SavedDocuments.Unreadable(collection + "/" + name, "deleted", ex);
        }
    }

    /** As {@link SavedDocuments#write}. */
    String write(final Record value, final Document replaced)
    {
        final Class<?> record = value.getClass();
        ValueLimits.checkOwn(value, record, SavedDocuments.collectionOf(record));
        final Map<?, ?> old =
            replaced == null ? UpgradeSteps.fieldsOf(record, null) : origins.remove(read(record, replaced));
        final Map<String, Object> fields = Spellings.stored(OldJarRule.DOCUMENTS_OF_0_4.holdsFor(record) ?
            OLD_MERGE.merged(JsonValues.treeOf(value), old, record) : merged(value, old, replaced), record);
        UpgradeSteps.mark(record, fields);
        return Json.print(fields);
    }

    /** Returns the JSON of the value of a timer. */
    String writeTimer(final Record value)
    {
        final Class<?> record = value.getClass();
        ValueLimits.checkOwn(value, record, record.getSimpleName());
        final Map<String, Object> fields = JsonValues.membersOf(
            OldJarRule.DOCUMENTS_OF_0_4.holdsFor(record) ? JsonValues.treeOf(value) : merged(value, Map.of(), null));
        RecordNode.allIn(fields, record).forEach((it) -> it.members.keySet().removeAll(UpgradeSteps.MARKS));
        return Json.print(Spellings.stored(fields, record));
    }

    /**
     * Returns the value of a timer. A timer fires once, so a field that it passes over is lost for good.
     *
     * @throws IllegalArgumentException if the value has been written for a record with other fields.
     */
    Object readTimer(final Class<?> record, final String json)
    {
        final Object tree = Spellings.present(Json.parse(record.getSimpleName(), json), record);
        final boolean isChecked = !OldJarRule.DOCUMENTS_OF_0_4.holdsFor(record);
        for (final RecordNode node : RecordNode.allIn(isChecked ? tree : null, record))
        {
            node.members.remove(Spellings.HINTS);
            final List<String> unknown = node.unknownFields();
            final List<String> missing = node.form.types.keySet().stream().filter((name) ->
                !node.members.containsKey(name) && !node.form.isOptional(name) && node.form.initial().isEmpty())
                .toList();
            JsonValues.require(OldJarRule.LENIENT_TIMERS.holdsFor(record) ? missing.isEmpty() || unknown.isEmpty() :
                missing.isEmpty() && (unknown.isEmpty() || node.parent != null), "the timer's " + node.path(),
                "has the fields " + node.members.keySet() + ", but its record has " + node.form.types.keySet() +
                "; mark a renamed field with @Formerly, and give a new field its default in initial()");
        }
        moved.onLoaded(TIMER, RecordNode.allIn(tree, record));
        moved.onDeleted(TIMER);
        return JsonValues.ofStore(false, origins).valueOf(tree, record, record.getSimpleName());
    }

    /** Returns the tree of a value, in which each record has the unknown parts of the record that it continues. */
    private Object merged(final Record value, final Map<?, ?> old, final Document replaced)
    {
        final Map<Object, Map<?, ?>> loaded = new IdentityHashMap<>();
        final Object tree =
            JsonValues.treeOf(value, (record, members) -> loaded.compute(members, (same, none) -> origins.get(record)));
        final List<RecordNode> nodes = RecordNode.allIn(tree, value.getClass());
        final boolean isOfLaterVersion = UpgradeSteps.isLater(value.getClass(), old);
        try
        {
            final RecordPairs pairs = new RecordPairs(RecordNode.allIn(old, value.getClass()), nodes, loaded);
            moved.onSaved(pathOf(replaced), replaced == null ? nodes.get(0) : null, pairs, loaded);
            for (final RecordNode node : nodes)
            {
                Optional.ofNullable(pairs.sourceOf(node)).ifPresent((source) -> keep(source, node));
                // An empty Optional is left out, unless a reader would take the gap for a default or for a rename.
                node.form.types.keySet().stream().filter((name) -> !node.members.containsKey(name) &&
                    (isOfLaterVersion && node.parent == null ||
                    node.form.initial().get(name) instanceof Optional<?> initial && initial.isPresent()))
                    .forEach((name) -> node.members.put(name, null));
            }
        }
        catch (final IllegalArgumentException ex)
        {
            throw replaced == null ? ex : new SavedDocuments.Unreadable(pathOf(replaced), "replaced", ex);
        }
        // The value may have arrived in a timer or inside another document, where it has no version.
        UpgradeSteps.MARKS.stream().filter(old::containsKey)
            .forEach((name) -> nodes.get(0).members.putIfAbsent(name, old.get(name)));
        return tree;
    }

    private static void keep(final Map<?, ?> source, final RecordNode node)
    {
        JsonValues.membersOf(source).forEach((name, old) ->
        {
            final Type type = node.form.types.get(name);
            if (type == null && (node.parent == null || !UpgradeSteps.MARKS.contains(name)))
            {
                node.members.put(name, old);
            }
            else if (type != null && UnknownConstants.occurIn(old, type))
            {
                node.members.put(name, UnknownConstants.restore(node.members.get(name), old,
                    JsonValues.seenOf(source, node.type).get(name), type, node.path() + "." + name));
            }
        });
    }
}
