package io.muster.operations.release;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;

import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import static io.muster.node.text.PlainJson.JSON;

/** The documents and timers of all versions that have ever run. The store keeps the history as a list of texts. */
public final class ShapeHistory
{
    final Set<Declared> shapes = new LinkedHashSet<>();
    /** The documents and fields that a release has removed without a step, so that the store still has their values. */
    final Set<String> removedPaths = new HashSet<>();
    final Set<Long> codeChecksums = new HashSet<>();
    private final Map<String, List<String>> replacedByVersion = new HashMap<>();
    private final List<String> unstored = new ArrayList<>();

    /**
     * A stored text, which has a shape, or removed paths, or the last three components.
     *
     * @param replaced the {@link ReplacedValues} of the version.
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    @JsonIgnoreProperties(ignoreUnknown = true)
    record HistoryEntry(Declared shape, List<String> removed, String version, Long code, List<String> replaced)
    {
    }

    /** @param stored the texts of the store, the oldest first. */
    public ShapeHistory(final List<String> stored)
    {
        stored.forEach((text) -> apply(read(text, HistoryEntry.class)));
    }

    /** True if the history has the shapes of a version. */
    public boolean has(final String version)
    {
        return replacedByVersion.containsKey(version);
    }

    /** Returns the {@link ReplacedValues} of a version. */
    public List<String> replacedIn(final String version)
    {
        return replacedByVersion.getOrDefault(version, List.of());
    }

    /** Adds a version. Its name is stored last, so the next deployment completes an interrupted addition. */
    public void add(final String name, final VersionShapes version, final List<String> replaced)
    {
        version.declared.stream().filter(Declared::outlivesVersion)
            .forEach((it) -> append(new HistoryEntry(it, null, null, null, null)));
        append(new HistoryEntry(null, null, name, version.codeChecksum, replaced));
    }

    /** Adds the names that a release removes. A rollback removes none, since the next release has them again. */
    public void addRemovals(final VersionShapes before, final VersionShapes next)
    {
        final Set<String> kept = next.documentPaths();
        append(new HistoryEntry(null, before.all(Declared.Sort.DOCUMENT)
            .filter((was) -> next.find(was.sort(), was.name()).stream().noneMatch((it) -> it.version() > was.version()))
            .flatMap((it) -> it.value().paths(it.label())).filter((path) -> !kept.contains(path)).toList(),
            null, null, null));
    }

    /** Returns the texts that the store lacks, in their order. */
    public List<String> unstored()
    {
        return unstored;
    }

    private void append(final HistoryEntry entry)
    {
        if (apply(entry))
        {
            unstored.add(textOf(entry));
        }
    }

    /** Returns true if the entry is news. */
    private boolean apply(final HistoryEntry entry)
    {
        if (entry.version != null)
        {
            codeChecksums.add(entry.code);
            return !entry.replaced.equals(replacedByVersion.put(entry.version, entry.replaced));
        }
        return entry.shape != null ? shapes.add(entry.shape) :
            entry.removed != null && removedPaths.addAll(entry.removed);
    }

    static String textOf(final Record value)
    {
        return JSON.valueToTree(value).toString();
    }

    static <T> T read(final String text, final Class<T> type)
    {
        try
        {
            return JSON.readValue(text, type);
        }
        catch (final JsonProcessingException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }
}
