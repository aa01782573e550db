package io.muster.operations.release;

import io.muster.codecs.match.TextHash;
import io.muster.game.runner.Json;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The values of balance data that {@code config put} has replaced, each as a hash of its place and its old value. A
 * release with such a value comes from a project that lacks the change. Any third value is the author's decision.
 */
public final class ReplacedValues
{
    /** Further values of one series of changes are not watched. */
    private static final int VALUES_MAX = 1_000;
    private static final int SHOWN_MAX = 3;
    private static final String ABSENT = "nothing";

    private record ChangedValue(String file, String path, String was, String now)
    {
        String hashWith(final String value)
        {
            return Long.toHexString(TextHash.of(file + " " + path + " " + value));
        }
    }

    private ReplacedValues()
    {
    }

    /** Returns the values that earlier changes have replaced, and those that one more change replaces. */
    public static List<String> after(final List<String> earlier, final VersionShapes before, final VersionShapes put)
    {
        return Stream.concat(earlier.stream(), changes(before, put).map((it) -> it.hashWith(it.was))).distinct()
            .limit(VALUES_MAX).toList();
    }

    /** Returns a finding for each file in which a release brings back a replaced value. */
    public static List<ReleaseFinding> undone(
        final List<String> replaced,
        final VersionShapes current,
        final VersionShapes next,
        final ReleaseFinding.Harm harm)
    {
        final Set<String> hashes = Set.copyOf(replaced);
        return replaced.isEmpty() ? List.of() :
            changes(current, next).filter((it) -> hashes.contains(it.hashWith(it.now)))
            .collect(Collectors.groupingBy(ChangedValue::file, TreeMap::new, Collectors.toList())).entrySet().stream()
            .map((it) -> new ReleaseFinding(harm, it.getKey(), "the release undoes a change of config put: " +
            it.getValue().stream().limit(SHOWN_MAX).map((value) -> value.path + " goes from " + value.was +
            " back to " + value.now).collect(Collectors.joining(", ")) +
            (it.getValue().size() > SHOWN_MAX ? ", and more" : ""),
            "Copy the change into the project; ./muster config get prints the live file")).toList();
    }

    private static Stream<ChangedValue> changes(final VersionShapes before, final VersionShapes next)
    {
        return before.configs.keySet().stream().filter(next.configs::containsKey)
            .filter((file) -> !next.configs.get(file).equals(before.configs.get(file)))
            .flatMap((file) ->
            {
                final Map<String, String> was = valuesOf(file, before);
                final Map<String, String> now = valuesOf(file, next);
                return Stream.concat(was.keySet().stream(), now.keySet().stream()).distinct().map((path) ->
                    new ChangedValue(file, path, was.getOrDefault(path, ABSENT), now.getOrDefault(path, ABSENT)));
            }).filter((it) -> !it.was.equals(it.now));
    }

    private static Map<String, String> valuesOf(final String file, final VersionShapes version)
    {
        final Map<String, String> values = new LinkedHashMap<>();
        try
        {
            flatten("", Json.parse(file, version.configs.get(file)), values);
        }
        catch (final IllegalArgumentException unreadByAnyRecord)
        {
            values.put("its checksum", Long.toHexString(TextHash.of(version.configs.get(file))));
        }
        return values;
    }

    private static void flatten(final String path, final Object tree, final Map<String, String> values)
    {
        if (tree instanceof Map<?, ?> members)
        {
            members.forEach((name, member) -> flatten(path + (path.isEmpty() ? "" : ".") + name, member, values));
        }
        else if (tree instanceof List<?> list)
        {
            IntStream.range(0, list.size()).forEach((i) -> flatten(path + "[" + i + "]", list.get(i), values));
        }
        else if (tree != null)
        {
            values.put(path, Json.print(tree));
        }
    }
}
