package io.muster.replay.instance;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.replay.text.ValueText;

import java.util.AbstractMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The open branches of the state of a typed game, as a tree of bounded size. Values are texts, since a browser would
 * round a {@code long}.
 */
final class StateBranches
{
    /** A branch with more children has ranges of them instead. */
    private static final int CHILDREN_MAX = 100;
    /** Beyond so many nodes no further branch opens. */
    private static final int NODES_MAX = 2_000;
    private static final int OPEN_AT_FIRST_MAX = 16;
    private static final int SUMMARY_CHARS_MAX = 100;
    private static final int VALUE_CHARS_MAX = 1_000;
    private static final Pattern PLAIN_KEY = Pattern.compile("[\\w-]{1,40}");

    private final Set<String> open;
    private int nodes;

    /** @param open the paths of the open branches; null opens the small fields of the state. */
    StateBranches(final Set<String> open)
    {
        this.open = open;
    }

    /** Returns nodes with {@code name} and {@code value}. A branch adds {@code path}, {@code size} and its children. */
    ArrayNode of(final Map<String, Object> state)
    {
        return nodesOf(childrenOf(state), "");
    }

    private static List<? extends Map.Entry<?, ?>> childrenOf(final Object value)
    {
        return value instanceof final Map<?, ?> map ? List.copyOf(map.entrySet()) :
            value instanceof final List<?> list ? IntStream.range(0, list.size())
            .mapToObj((i) -> new AbstractMap.SimpleEntry<Object, Object>(i, list.get(i))).toList() : List.of();
    }

    private ArrayNode nodesOf(final List<? extends Map.Entry<?, ?>> children, final String parent)
    {
        final ArrayNode json = JsonNodeFactory.instance.arrayNode();
        int span = 1;
        while (children.size() > (long)span * CHILDREN_MAX)
        {
            span *= CHILDREN_MAX;
        }
        for (int i = 0; i < children.size(); i += span)
        {
            final Map.Entry<?, ?> child = children.get(i);
            final ObjectNode node = json.addObject().put("name", nameOf(child));
            nodes++;
            if (span == 1)
            {
                final List<? extends Map.Entry<?, ?>> inner = childrenOf(child.getValue());
                final String key = String.valueOf(child.getKey());
                node.put("value",
                    ValueText.of(child.getValue(), inner.isEmpty() ? VALUE_CHARS_MAX : SUMMARY_CHARS_MAX));
                branch(node, inner, parent, PLAIN_KEY.matcher(key).matches() ? key : "_" + key.hashCode());
            }
            else
            {
                final List<? extends Map.Entry<?, ?>> range = children.subList(i, Math.min(i + span, children.size()));
                node.put("name", nameOf(child) + " to " + nameOf(range.get(range.size() - 1))).put("value", "");
                branch(node, range, parent, ":" + i / span);
            }
        }
        return json;
    }

    private static String nameOf(final Map.Entry<?, ?> child)
    {
        return ValueText.of(child.getKey(), SUMMARY_CHARS_MAX);
    }

    private void branch(
        final ObjectNode node, final List<? extends Map.Entry<?, ?>> children, final String parent, final String step)
    {
        if (children.isEmpty())
        {
            return;
        }

        final String path = parent.isEmpty() ? step : parent + "." + step;
        final boolean isOpen =
            open == null ? parent.isEmpty() && children.size() <= OPEN_AT_FIRST_MAX : open.contains(path);
        node.put("path", path).put("size", children.size());
        if (isOpen && nodes < NODES_MAX)
        {
            node.set("children", nodesOf(children, path));
        }
    }
}
