package io.muster.operations.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.node.error.CodedException;
import io.muster.node.version.PageIndex;
import io.muster.node.version.VersionFile;
import io.muster.node.version.ZipFiles;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The games and the files of a version, from which a change learns what it deletes.
 *
 * @param files the checksums by path.
 */
public record VersionParts(List<String> games, Map<String, Long> files)
{
    private static final VersionParts NONE = new VersionParts(List.of(), Map.of());

    /** Returns the parts of the current version; none without one. */
    public static VersionParts current(final Cluster cluster)
    {
        return currentOf(cluster).map((row) -> of(row, cluster::download)).orElse(NONE);
    }

    /** Runs a deployment, and then names all that it has deleted. */
    public static void reportDeletions(final Cluster cluster, final Consumer<String> lines, final Runnable deployment)
    {
        final Optional<ObjectNode> before = currentOf(cluster);
        deployment.run();
        before.ifPresent((old) -> sentences("Deleted ", () -> currentOf(cluster)
            .filter((row) -> !row.get("version").equals(old.get("version")))
            .map((row) -> of(old, cluster::download).lackingIn(of(row, cluster::download))).orElse(List.of()))
            .forEach(lines));
    }

    /** Names all that a rollback deletes. Its plan does this, since an operator has no right to fetch a bundle. */
    static List<String> ofRollback(final List<ObjectNode> versions, final BiConsumer<VersionFile, Path> fetcher)
    {
        // Without a former version the game nodes run their own jars, which have games and balance data too.
        return sentences("the rollback deletes ", () -> latest("current", versions)
            .filter((row) -> latest("trial", versions).isEmpty()).map((row) -> of(row, fetcher))
            .map((old) -> latest("former", versions).map((row) -> old.lackingIn(of(row, fetcher)))
            .orElseGet(() -> old.definitionsBeyond(NONE).toList())).orElse(List.of()));
    }

    /** A change must not fail for a bundle that cannot be fetched. */
    private static List<String> sentences(final String beginning, final Supplier<List<String>> parts)
    {
        try
        {
            return parts.get().stream().map((part) -> beginning + part + ".").toList();
        }
        catch (final CodedException ex)
        {
            return List.of("The deleted parts cannot be listed: " + ex.getMessage());
        }
    }

    private static Optional<ObjectNode> currentOf(final Cluster cluster)
    {
        return latest("current", cluster.items(ClusterCall.VERSIONS));
    }

    private static Optional<ObjectNode> latest(final String state, final List<ObjectNode> versions)
    {
        return versions.stream().filter((row) -> row.path("state").asText().equals(state))
            .max(Comparator.comparingLong((row) -> row.path("rank").asLong()));
    }

    private static VersionParts of(final ObjectNode row, final BiConsumer<VersionFile, Path> fetcher)
    {
        return VersionFile.withScratch((bundle) ->
        {
            fetcher.accept(VersionFile.of(row.path("version").asText() + ".jar"), bundle);
            return new VersionParts(
                row.path("games").valueStream().map(JsonNode::asText).toList(), filesOf(bundle));
        });
    }

    /** Returns the checksums of a bundle's files, with those of a page and of builds outside the bundle. */
    public static Map<String, Long> filesOf(final Path bundle)
    {
        final Map<String, Long> files = new HashMap<>(ZipFiles.checksums(bundle));
        files.keySet().removeAll(List.of(PageIndex.ENTRY, PageIndex.BUILDS_ENTRY));
        PageIndex.ofAll(bundle).files().forEach((path, content) ->
            files.put(path, HexFormat.fromHexDigitsToLong(content.hash(), 0, 2 * Long.BYTES)));
        return files;
    }

    /** Returns the queues and areas that commands have defined, and that a bundle as the first version replaces. */
    public static List<String> overriddenBy(final Path bundle, final Cluster cluster)
    {
        final VersionParts parts = new VersionParts(List.of(), ZipFiles.checksums(bundle));
        return parts.definitionsBeyond(NONE).findAny().isEmpty() || currentOf(cluster).isPresent() ? List.of() :
            parts.overridden(cluster.items(ClusterCall.QUEUES), cluster.rows("areas", "", null, Integer.MAX_VALUE));
    }

    /** The first version of a queue is that of its file. */
    List<String> overridden(final List<ObjectNode> queues, final List<ObjectNode> areas)
    {
        final List<String> defined = Stream.concat(queues.stream().filter((row) -> row.path("version").asInt() > 1)
            .map((row) -> "the queue " + row.path("queue").asText()),
            areas.stream().map((row) -> "the area " + row.path("name").asText())).toList();
        return definitionsBeyond(NONE).filter(defined::contains).toList();
    }

    /** Returns the parts that another version lacks, such as {@code the queue ranked}. */
    public List<String> lackingIn(final VersionParts next)
    {
        final List<String> parts = new ArrayList<>();
        games.stream().filter((game) -> !next.games.contains(game)).forEach((game) -> parts.add("the game " + game));
        definitionsBeyond(next).forEach(parts::add);
        namesBeyond(next, Bundle.CONFIG, "the balance data ").forEach(parts::add);
        final List<String> ofPage = filesBeyond(next, Bundle.PAGE).toList();
        if (!ofPage.isEmpty())
        {
            parts.add(next.filesBeyond(NONE, Bundle.PAGE).findAny().isEmpty() ? "the page" :
                "from the page: " + String.join(", ", ofPage));
        }
        return parts;
    }

    private Stream<String> definitionsBeyond(final VersionParts next)
    {
        return Stream.concat(
            namesBeyond(next, Bundle.QUEUES, "the queue "), namesBeyond(next, Bundle.AREAS, "the area "));
    }

    private Stream<String> namesBeyond(final VersionParts next, final String folder, final String kind)
    {
        return filesBeyond(next, folder).filter((file) -> file.endsWith(".json"))
            .map((file) -> kind + file.replaceFirst("\\.json$", ""));
    }

    private Stream<String> filesBeyond(final VersionParts next, final String folder)
    {
        return files.keySet().stream().filter((path) -> path.startsWith(folder) && !next.files.containsKey(path))
            .sorted().map((path) -> path.substring(folder.length()));
    }
}
