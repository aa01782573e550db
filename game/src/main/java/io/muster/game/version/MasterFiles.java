package io.muster.game.version;

import io.muster.game.Config;
import io.muster.game.GameType;
import io.muster.game.jar.GameJar;
import io.muster.game.jar.JarVersion;
import io.muster.game.runner.ConfigFiles;
import io.muster.game.typed.TypedGameType;
import io.muster.game.typed.wire.GameShape;
import io.muster.node.version.VersionFile;
import io.muster.node.version.VersionTransfer;
import io.muster.node.version.ZipFiles;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Fetches versions from the masters, and stores their files there. Each task has a thread of its own, since the static
 * initializer of a game may never return.
 */
public final class MasterFiles implements VersionSource
{
    private final VersionTransfer masters;
    private final Consumer<List<GameType>> check;
    private final Function<List<GameType>, CompletableFuture<Void>> trial;
    private final Runnable onDone;

    /**
     * @param check  throws a CodedException if this node cannot run some games.
     * @param trial  starts the engine servers among some games.
     * @param onDone wakes the game agent.
     */
    public MasterFiles(
        final VersionTransfer masters,
        final Consumer<List<GameType>> check,
        final Function<List<GameType>, CompletableFuture<Void>> trial,
        final Runnable onDone)
    {
        this.masters = masters;
        this.check = check;
        this.trial = trial;
        this.onDone = onDone;
    }

    @Override
    public CompletableFuture<LoadedVersion> load(final long name)
    {
        return run((scratch) ->
        {
            masters.fetch(VersionFile.bundleOf(name), scratch);
            final LoadedVersion version = LoadedVersion.of(GameJar.load(scratch, "the jar"));
            try
            {
                check.accept(version.types);
                version.types.forEach(JarVersion.of(version.types.get(0))::preload);
                JarVersion.preloadLibraries(version.types);
                storePublic(version, scratch);
                return version;
            }
            catch (final RuntimeException ex)
            {
                version.release();
                throw ex;
            }
        });
    }

    @Override
    public CompletableFuture<LoadedVersion> tryOut(final LoadedVersion version)
    {
        return trial.apply(version.types).thenApply((ready) -> version).whenComplete((same, failure) ->
        {
            if (failure != null)
            {
                version.release();
            }
            onDone.run();
        });
    }

    @Override
    public CompletableFuture<LoadedVersion> publish(final LoadedVersion version)
    {
        return run((scratch) ->
        {
            masters.store(VersionFile.bundleOf(version.name), version.file());
            storePublic(version, scratch);
            return version;
        });
    }

    private void storePublic(final LoadedVersion version, final Path scratch)
    {
        final Map<String, byte[]> files = new TreeMap<>();
        for (final GameType type : version.types)
        {
            ConfigFiles.check(type).forEach((name, json) -> files.put("config/" + name, json.getBytes(UTF_8)));
            if (type instanceof TypedGameType<?, ?> typed)
            {
                files.put("types/" + type.name(), typed.shape().text().getBytes(UTF_8));
            }
        }
        ConfigFiles.check(version.services().with(Config.class))
            .forEach((name, json) -> files.put("config/" + name, json.getBytes(UTF_8)));
        ConfigFiles.check(ServiceConfigs.of(version)).keySet()
            .forEach((name) -> files.put(VersionFile.READ_BY_SERVICES + "config/" + name, new byte[0]));
        ZipFiles.write(scratch, files);
        masters.store(VersionFile.publicOf(version.name), scratch);

        // Clients read the copy that was stored first, which an earlier release may have written differently.
        masters.fetch(VersionFile.publicOf(version.name), scratch);
        final Map<String, String> hashes = new TreeMap<>();
        ZipFiles.read(scratch, (path) -> path.startsWith("config/"), VersionFile.BYTES_MAX).forEach((path, bytes) ->
            hashes.put(path.substring("config/".length()), "" + GameShape.hashOf(new String(bytes, UTF_8))));
        version.configHashes = hashes;
    }

    /** @param task receives a temporary file. */
    private CompletableFuture<LoadedVersion> run(final VersionFile.FileTask<LoadedVersion> task)
    {
        final CompletableFuture<LoadedVersion> result =
            CompletableFuture.supplyAsync(() -> VersionFile.withScratch(task), MasterFiles::startThread);
        result.whenComplete((version, failure) -> onDone.run());
        return result;
    }

    private static void startThread(final Runnable work)
    {
        final Thread thread = new Thread(work, "game-version");
        thread.setDaemon(true);
        thread.start();
    }
}
