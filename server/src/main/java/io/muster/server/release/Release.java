package io.muster.server.release;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.Keyword;
import io.muster.console.cluster.BegunOperation;
import io.muster.console.cluster.Cluster;
import io.muster.console.cluster.ClusterCall;
import io.muster.game.GameType;
import io.muster.game.host.GameTypeRegistry;
import io.muster.game.jar.GameJar;
import io.muster.game.jar.JarVersion;
import io.muster.game.typed.TypedGameType;
import io.muster.game.typed.wire.GameShape;
import io.muster.node.version.VersionFile;
import io.muster.node.version.ZipFiles;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/** A bundle that has passed all checks that need no cluster. */
public final class Release
{
    final Path bundle;
    final List<ObjectNode> games = new ArrayList<>();
    private final Map<String, GameShape> shapes = new TreeMap<>();
    private final String name;

    /** @throws CodedException GAME_JAR_UNUSABLE, or an error of a {@link Bundle}. */
    public Release(final Path bundle)
    {
        this.bundle = bundle;
        final List<GameType> types = GameJar.load(bundle, "the version");
        try
        {
            GameTypeRegistry.checkVersion(types);
            name = Keyword.text(JarVersion.versionOf(types.get(0)));
            types.forEach(this::add);
        }
        finally
        {
            JarVersion.of(types.get(0)).close();
        }
    }

    private void add(final GameType type)
    {
        games.add(Cluster.arguments()
            .put("game", type.name()).put("seatsMin", type.seatsMin()).put("seatsMax", type.seatsMax()));
        if (type instanceof TypedGameType<?, ?> typed)
        {
            shapes.put(type.name(), typed.shape());
        }
    }

    /** Returns the name of the version. */
    public String name()
    {
        return name;
    }

    /** Returns the types of each typed game, by its name. */
    public Map<String, GameShape> shapes()
    {
        return shapes;
    }

    public List<String> gameNames()
    {
        return games.stream().map((game) -> game.path("game").asText()).toList();
    }

    /** Uploads the bundle, and begins its deployment. @param options fields of the operation. */
    public BegunOperation begin(final Cluster cluster, final String reason, final ObjectNode options)
    {
        return cluster.begin(Cluster.change("deploy", cluster.upload(bundle), reason).setAll(options));
    }

    /** Makes the version current. */
    public void deploy(final Cluster cluster, final String reason)
    {
        begin(cluster, reason, Cluster.arguments()).finish((progress) -> {}).requireDone();
    }

    /** Returns the name of the current version of a cluster. */
    static Optional<String> currentOf(final Cluster cluster)
    {
        return cluster.items(ClusterCall.VERSIONS).stream()
            .filter((row) -> row.path("state").asText().equals("current"))
            .map((row) -> row.path("version").asText()).findFirst();
    }

    /** Returns some entries of a file of a version. */
    static SortedMap<String, byte[]> read(final Cluster cluster, final String file, final Predicate<String> filter)
    {
        return VersionFile.withScratch((scratch) ->
        {
            cluster.download(VersionFile.of(file), scratch);
            return ZipFiles.read(scratch, filter, VersionFile.BYTES_MAX);
        });
    }
}
