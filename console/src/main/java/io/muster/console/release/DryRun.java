package io.muster.console.release;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.game.typed.wire.GameShape;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.operations.cluster.Bundle;
import io.muster.operations.cluster.Cluster;
import io.muster.operations.cluster.ClusterCall;
import io.muster.operations.cluster.VersionParts;
import io.muster.operations.cluster.world.WorldCall;
import io.muster.server.release.Release;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Prints what a release would change, and which clients could not read its games. */
record DryRun(Release release, Cluster cluster, PrintWriter out)
{
    private static final String TYPES = "types/";

    /** @param options of the operation. @throws CodedException VERSION_REFUSED if the deployment would be. */
    void print(final ObjectNode options)
    {
        requireGames();
        requireLeaderboards();
        final Optional<String> current = Release.currentOf(cluster);
        out.println(release.name() + (current.equals(Optional.of(release.name())) ? " is current already." :
            current.map((it) -> " would replace " + it + ".").orElse(" would be the first deployed version.")));
        final VersionParts before = VersionParts.current(cluster);
        final VersionParts after = new VersionParts(release.gameNames(), VersionParts.filesOf(release.bundle));
        printFiles(before.files(), after.files());
        before.lackingIn(after).forEach((part) -> out.println("It would delete " + part + "."));
        final List<String> lockedOut = cluster.items(ClusterCall.VERSIONS).stream()
            .filter((row) -> row.path("state").asText().matches("current|trial|jar") || row.path("players").asInt() > 0)
            .flatMap(this::lockedOut).toList();
        final JsonNode changes = changes(options);
        Cluster.itemsOf(changes).stream().filter((it) -> !it.path("harm").asText().equals("outdated"))
            .forEach((it) -> out.println(
            (it.path("needsForce").asBoolean() ? "needs --force: " : "warning: ") + it.path("text").asText()));
        lockedOut.forEach(out::println);
        final List<String> harms = changes.findValuesAsText("harm");
        out.println((!lockedOut.isEmpty() ? "Such clients would finish their games, and then get the event outdated. " :
            harms.contains("data") || harms.contains("clients") ? "" : "No client would be locked out. ") +
            "Nothing was changed.");
        if (changes.path("needsForce").asBoolean() && !options.has("force"))
        {
            throw ErrorCode.VERSION_REFUSED.exception(
                "the deployment would lose data or break clients, so it needs --force");
        }
    }

    /** A dry run also works where the version cannot be uploaded. */
    private JsonNode changes(final ObjectNode options)
    {
        final ObjectNode query = options.deepCopy().retain("share");
        try
        {
            return cluster.call(ClusterCall.VERSION_CHANGES, query.put("version", cluster.upload(release.bundle)));
        }
        catch (final CodedException ex)
        {
            if (query.has("version") ||
                ex.error() != ErrorCode.VERSION_REFUSED && ex.error() != ErrorCode.ROLE_MISSING)
            {
                throw ex;
            }
            out.println("Documents, timers and methods are not compared: " + ex.getMessage());
            return Cluster.arguments();
        }
    }

    private void requireLeaderboards()
    {
        final List<ObjectNode> present = release.leaderboards.isEmpty() ? List.of() :
            Cluster.itemsOf(cluster.call(WorldCall.LEADERBOARD_LIST, Cluster.arguments(), ""));
        release.leaderboards.stream().filter((board) -> present.stream().anyMatch((row) ->
            row.path("name").asText().equals(board.name()) &&
            !(row.path("operator").asText().equalsIgnoreCase(board.operator().name()) &&
            row.path("order").asText().equals("ascending") == board.isAscending()))).findFirst().ifPresent((board) ->
            {
                throw ErrorCode.VERSION_REFUSED.exception(Bundle.conflictOf(board.name()));
            });
    }

    /** The seats of a game outside the version are only checked by a deployment. */
    private void requireGames()
    {
        final Bundle bundle = Bundle.accepted(release.bundle);
        final List<ObjectNode> games = new ArrayList<>(release.games);
        if (!release.gameNames().containsAll(bundle.games()))
        {
            cluster.items(ClusterCall.GAMES).forEach((row) -> games.add(Cluster.arguments()
                .put("game", row.path("name").asText()).put("seatsMin", 1).put("seatsMax", Integer.MAX_VALUE)));
        }
        bundle.requireGames(games);
    }

    /** Each JSON file has a line. The files of the code and of the page are counted. */
    private void printFiles(final Map<String, Long> before, final Map<String, Long> after)
    {
        final Map<String, Integer> counts = new TreeMap<>();
        Stream.concat(before.keySet().stream(), after.keySet().stream()).distinct().sorted()
            .filter((path) -> !Objects.equals(before.get(path), after.get(path))).forEach((path) ->
            {
                final String change =
                    !before.containsKey(path) ? "added    " : after.containsKey(path) ? "changed  " : "removed  ";
                counts.merge(change + (path.startsWith(Bundle.PAGE) ? "the page" :
                    path.startsWith(Bundle.ROOT) ? path.substring(Bundle.ROOT.length()) : "the code"), 1, Integer::sum);
            });
        counts.forEach((line, count) -> out.println("  " + line +
            (line.contains(" the ") ? ", " + count + (count == 1 ? " file" : " files") : "")));
    }

    private Stream<String> lockedOut(final ObjectNode version)
    {
        final String name = version.path("version").asText();
        return Release.read(cluster, name + ".zip", (path) -> path.startsWith(TYPES)).entrySet().stream()
            .flatMap((it) ->
            {
                final String game = it.getKey().substring(TYPES.length());
                final String cause = !release.shapes().containsKey(game) ? "the new version lacks the game" :
                    GameShape.parse(new String(it.getValue(), UTF_8)).mismatch(release.shapes().get(game));
                return Stream.ofNullable(cause).map((text) -> "Clients of " + name + " (" +
                    version.path("players").asInt() + " seated) could not play " + game + ": " + text);
            });
    }
}
