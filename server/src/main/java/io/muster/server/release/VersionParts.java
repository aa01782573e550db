package io.muster.server.release;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.cluster.Bundle;
import io.muster.console.cluster.Cluster;
import io.muster.console.cluster.ClusterCall;
import io.muster.node.error.CodedException;
import io.muster.node.version.VersionFile;
import io.muster.node.version.ZipFiles;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The games and the files of a version, from which a change learns what it deletes.
 *
 * @param files the checksums by path.
 */
public record VersionParts(List<String> games, Map<String, Long> files)
{
    private static final VersionParts NONE = new VersionParts(List.of(), Map.of());

    static VersionParts of(final Release release)
    {
        return new VersionParts(release.gameNames(), ZipFiles.checksums(release.bundle));
    }

    static VersionParts current(final Cluster cluster)
    {
        return currentRow(cluster).map((row) -> of(cluster, row)).orElse(NONE);
    }

    /**
     * Runs a deployment or a rollback, and then names all that it has deleted. The bundles are fetched afterwards,
     * since a rollback is urgent, and must also work if they cannot be fetched.
     */
    public static void reportDeletions(final Cluster cluster, final Consumer<String> lines, final Runnable change)
    {
        final Optional<ObjectNode> before = currentRow(cluster);
        change.run();
        try
        {
            final Optional<ObjectNode> after = before.isEmpty() ? before : currentRow(cluster);
            if (!before.map((row) -> row.get("version")).equals(after.map((row) -> row.get("version"))))
            {
                final VersionParts old = of(cluster, before.orElseThrow());
                // Without a current version the game nodes run their own jars, which have games and balance data too.
                after.map((row) -> old.lackingIn(of(cluster, row)).stream())
                    .orElseGet(() -> old.definitionsBeyond(NONE))
                    .forEach((part) -> lines.accept("Deleted " + part + "."));
            }
        }
        catch (final CodedException ex)
        {
            lines.accept("The change is done, but its deletions cannot be listed: " + ex.getMessage());
        }
    }

    private static Optional<ObjectNode> currentRow(final Cluster cluster)
    {
        return cluster.items(ClusterCall.VERSIONS).stream()
            .filter((row) -> row.path("state").asText().equals("current")).findFirst();
    }

    private static VersionParts of(final Cluster cluster, final ObjectNode row)
    {
        return VersionFile.withScratch((bundle) ->
        {
            cluster.download(VersionFile.of(row.path("version").asText() + ".jar"), bundle);
            return new VersionParts(
                row.path("games").valueStream().map(JsonNode::asText).toList(), ZipFiles.checksums(bundle));
        });
    }

    /** Returns the parts that another version lacks, such as {@code the queue ranked}. */
    List<String> lackingIn(final VersionParts next)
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
