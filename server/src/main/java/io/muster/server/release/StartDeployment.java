package io.muster.server.release;

import io.muster.codecs.Keyword;
import io.muster.node.disk.DurableFiles;
import io.muster.node.version.VersionFile;
import io.muster.operations.cluster.Cluster;
import io.muster.operations.cluster.ClusterCall;
import io.muster.operations.cluster.VersionParts;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Deploys the project of a server at its start. A version that somebody has deployed with a command is newer than the
 * project may be, so the server replaces only versions that it has deployed itself.
 *
 * @param history   lists those versions. It lies in the directory of the master, which a restore replaces.
 * @param changedMs the time of the last change of the project.
 */
public record StartDeployment(Cluster cluster, Path bundle, Path history, long changedMs)
{
    /** Deploys the project if that is due. Returns a sentence for the log. */
    public String run() throws IOException
    {
        final String version = Keyword.text(VersionFile.versionOf(bundle));
        final List<String> own = new ArrayList<>(Files.exists(history) ? Files.readAllLines(history) : List.of());
        final String current = Release.currentOf(cluster).orElse(null);
        if (isOlderThanARollback())
        {
            remember(version, own);
        }
        final boolean isNew = own.isEmpty() || !own.get(own.size() - 1).equals(version);
        final boolean mayReplace = (current == null || isNew && own.contains(current)) && !isHeldBack(version, own);
        if (!version.equals(current) && !mayReplace)
        {
            return (current == null ? "No version is current, since a command has withdrawn one or begun a trial." :
                "Version " + current + " stays current, since a command has chosen it.") + " The project is " +
                version + "; `muster deploy` releases it.";
        }
        if (!version.equals(current))
        {
            VersionParts.reportDeletions(cluster, System.out::println, () ->
                cluster.begin(Cluster.change("deploy", cluster.upload(bundle), "start of a server"))
                .warn(System.out::println).finish((progress) -> {}).requireDone());
        }
        remember(version, own);
        return "Version " + version + " is current.";
    }

    /**
     * A new release of Muster compiles the same sources to a version with another name. That version is no correction
     * of the withdrawn one, so it must not count as new.
     */
    private boolean isOlderThanARollback()
    {
        return cluster.items(ClusterCall.VERSIONS).stream().anyMatch(
            (row) -> row.path("state").asText().equals("withdrawn") && row.path("timeMs").asLong() > changedMs);
    }

    private void remember(final String version, final List<String> own) throws IOException
    {
        own.remove(version);
        own.add(version);
        DurableFiles.write(history, String.join("\n", own) + "\n");
    }

    /** True if a command has begun a trial, which a deployment would end, or has taken the version back. */
    private boolean isHeldBack(final String version, final List<String> own)
    {
        return cluster.items(ClusterCall.VERSIONS).stream()
            .filter((row) -> row.path("version").asText().equals(version) || row.path("state").asText().equals("trial"))
            .map((row) -> row.path("state").asText())
            .anyMatch((state) -> state.matches("trial|withdrawn") || state.equals("former") && !own.contains(version));
    }
}
