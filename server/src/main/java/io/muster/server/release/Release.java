package io.muster.server.release;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.Keyword;
import io.muster.game.Config;
import io.muster.game.GameType;
import io.muster.game.Leaderboard;
import io.muster.game.host.GameTypeRegistry;
import io.muster.game.jar.GameJar;
import io.muster.game.jar.JarVersion;
import io.muster.game.jar.LibraryWarnings;
import io.muster.game.runner.ConfigFiles;
import io.muster.game.runner.GameLogs;
import io.muster.game.typed.TypedGameType;
import io.muster.game.typed.wire.GameShape;
import io.muster.node.Await;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.thread.DaemonThreads;
import io.muster.node.version.VersionFile;
import io.muster.node.version.ZipFiles;
import io.muster.operations.cluster.BegunOperation;
import io.muster.operations.cluster.Bundle;
import io.muster.operations.cluster.Cluster;
import io.muster.operations.cluster.ClusterCall;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** A bundle that has passed all checks that need no cluster. */
public final class Release
{
    private static final long LOAD_S = 60;

    public final Path bundle;
    public final List<Leaderboard> leaderboards = new ArrayList<>();
    public final List<ObjectNode> games = new ArrayList<>();
    private final Map<String, GameShape> shapes = new TreeMap<>();
    private final Set<String> readConfigs = new HashSet<>();
    private final List<String> typeClasses = new ArrayList<>();
    private final String name;

    /** @throws CodedException GAME_JAR_UNUSABLE. */
    public Release(final Path bundle)
    {
        this(bundle, (games) -> {});
    }

    /** @param reader gets the games while they are loaded, since another load takes long with libraries. */
    public Release(final Path bundle, final Consumer<List<GameType>> reader)
    {
        this.bundle = bundle;
        // A static initializer may never return.
        final ExecutorService thread = DaemonThreads.scheduled("release");
        try
        {
            final CompletableFuture<String> loaded =
                CompletableFuture.supplyAsync(() -> GameLogs.muted(() -> load(reader)), thread);
            if (!Await.within(TimeUnit.SECONDS.toMillis(LOAD_S), loaded::isDone))
            {
                throw ErrorCode.GAME_JAR_UNUSABLE.exception(
                    "the classes of the games do not load within " + LOAD_S + " s");
            }
            name = loaded.join();
        }
        catch (final CompletionException ex)
        {
            throw CodedException.of(ex.getCause());
        }
        finally
        {
            thread.shutdownNow();
        }
    }

    private String load(final Consumer<List<GameType>> reader)
    {
        final List<GameType> types = GameJar.load(bundle, "the version");
        try (JarVersion loader = JarVersion.of(types.get(0)))
        {
            GameTypeRegistry.checkVersion(types);
            types.forEach(this::add);
            readConfigs.addAll(ConfigFiles.check(loader.services().with(Config.class)).keySet());
            reader.accept(types);
            return Keyword.text(loader.version());
        }
    }

    private void add(final GameType type)
    {
        games.add(Cluster.arguments()
            .put("game", type.name()).put("seatsMin", type.seatsMin()).put("seatsMax", type.seatsMax()));
        readConfigs.addAll(ConfigFiles.check(type).keySet());
        typeClasses.add(type.getClass().getName());
        leaderboards.addAll(type.leaderboards());
        if (type instanceof TypedGameType<?, ?> typed)
        {
            shapes.put(type.name(), typed.shape());
        }
    }

    /** Warns about values that may be misread, about libraries, and about balance data that no record reads. */
    public Release warn(final Consumer<String> warnings)
    {
        Bundle.accepted(bundle).warnings().forEach(warnings);
        LibraryWarnings.of(bundle).forEach(warnings);
        LibraryWarnings.ofMissing(bundle, typeClasses).ifPresent(warnings);
        final List<String> read = readConfigs.stream().sorted().map((it) -> it + ".json").toList();
        ZipFiles.checksums(bundle).keySet().stream().filter((path) -> path.startsWith(Bundle.CONFIG)).sorted()
            .map((path) -> path.substring(Bundle.CONFIG.length())).filter((file) -> !read.contains(file))
            .forEach((file) -> warnings.accept(ErrorCode.VALUE_IGNORED.code() + " no record with @Config reads" +
            " config/" + file + (read.isEmpty() ? "" : "; the records read " + String.join(", ", read))));
        return this;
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

    /** Makes the version current on the server of its author, who gets each finding as a warning. */
    public void deploy(final Cluster cluster, final String reason)
    {
        begin(cluster, reason, Cluster.arguments().put("force", true)).warn(System.out::println)
            .finish((progress) -> {}).requireDone();
    }

    /** Returns the name of the current version of a cluster. */
    public static Optional<String> currentOf(final Cluster cluster)
    {
        return cluster.items(ClusterCall.VERSIONS).stream()
            .filter((row) -> row.path("state").asText().equals("current"))
            .map((row) -> row.path("version").asText()).findFirst();
    }

    /** Returns some entries of a file of a version. */
    public static SortedMap<String, byte[]> read(
        final Cluster cluster, final String file, final Predicate<String> filter)
    {
        return VersionFile.withScratch((scratch) ->
        {
            cluster.download(VersionFile.of(file), scratch);
            return ZipFiles.read(scratch, filter, VersionFile.BYTES_MAX);
        });
    }
}
