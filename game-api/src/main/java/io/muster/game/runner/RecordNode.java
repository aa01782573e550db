package io.muster.game.runner;

import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** One record in a tree of {@link Json} with present names. Nodes are equal only to themselves. */
final class RecordNode
{
    final Class<?> type;
    final RecordForm form;
    final Map<String, Object> members;

    /** Null for the outermost record. */
    final RecordNode parent;

    /** The path from the parent, without the indexes of lists. */
    final String place;

    /** The index in its list, or -1. */
    final int index;

    private RecordNode(
        final Class<?> type, final Object tree, final RecordNode parent, final String place, final int index)
    {
        this.type = type;
        this.parent = parent;
        this.place = place;
        this.index = index;
        form = JsonValues.formOf(type);
        members = JsonValues.membersOf(tree);
    }

    /** Returns the records of a tree that an author can see, each before the records in it. */
    static List<RecordNode> allIn(final Object tree, final Class<?> record)
    {
        final List<RecordNode> all = new ArrayList<>();
        add(tree, record, null, "", -1, all);
        return all;
    }

    private static void add(final Object tree, final Type type, final RecordNode parent, final String place,
        final int index, final List<RecordNode> all)
    {
        final Class<?> raw = ConfigTypes.rawOf(type);
        if (raw.isRecord() && tree instanceof Map<?, ?> members)
        {
            final RecordNode node = new RecordNode(raw, tree, parent, place, index);
            all.add(node);
            node.form.types.forEach((name, it) -> add(members.get(name), it, node, name, -1, all));
        }
        else if (raw == Optional.class && !UnknownConstants.hides(tree, type))
        {
            add(tree, ConfigTypes.elementOf(type), parent, place, index, all);
        }
        else if (raw == List.class && tree instanceof List<?> list)
        {
            IntStream.range(0, list.size()).filter((i) -> !UnknownConstants.hides(list.get(i), type))
                .forEach((i) -> add(list.get(i), ConfigTypes.elementOf(type), parent, place, i, all));
        }
        else if (raw == Map.class && tree instanceof Map<?, ?> map)
        {
            map.entrySet().stream().filter((it) -> !UnknownConstants.hidesEntry(it, type)).forEach(
                (it) -> add(it.getValue(), ConfigTypes.elementOf(type), parent, place + "." + it.getKey(), index, all));
        }
    }

    /** Returns the names of the members that the record lacks. */
    List<String> unknownFields()
    {
        return members.keySet().stream().filter((name) -> !form.types.containsKey(name)).toList();
    }

    /** True if the tree has a field or a constant that the record's version does not know. Marks do not count. */
    boolean hasUnknown()
    {
        return unknownFields().stream().anyMatch((name) -> !name.startsWith("$")) || form.types.entrySet().stream()
            .anyMatch((it) -> UnknownConstants.occurIn(members.get(it.getKey()), it.getValue()));
    }

    String path()
    {
        return parent == null ? type.getSimpleName() : parent.path() + "." + place;
    }
}
