package io.muster.game.engine;

import io.muster.codecs.Keyword;
import io.muster.game.DocumentCollection;
import io.muster.game.Game;
import io.muster.game.GameType;
import io.muster.game.old.JarMark;
import io.muster.node.version.PageContent;
import io.muster.node.version.PageIndex;
import io.muster.node.version.ZipFiles;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import static java.nio.charset.StandardCharsets.UTF_8;

/** The game type of an {@link EngineFile} in one version. Immutable. */
public final class EngineType implements GameType
{
    /** The folder of the files in a bundle. */
    public static final String ENTRIES = "muster/" + EngineFile.FOLDER + "/";

    final EngineFile file;
    final long version;
    /** The files of the build, by their paths inside its folder. */
    final Map<String, PageContent> build = new TreeMap<>();
    private final ClassLoader loader;

    EngineType(final EngineFile file, final long version, final PageIndex builds, final ClassLoader loader)
    {
        this.file = file;
        this.version = version;
        this.loader = loader;
        // The character 0 follows the slash.
        builds.files().subMap(file.folder() + "/", file.folder() + "0")
            .forEach((path, content) -> build.put(path.substring(file.folder().length() + 1), content));
        if (build.isEmpty() && !file.folder().isEmpty())
        {
            throw new IllegalArgumentException("it lacks the folder " + file.folder() + " of the engine server " +
                file.name() + "; deploy the project");
        }
    }

    /** Returns the types of a bundle. @throws CodedException VERSION_INVALID. */
    public static List<GameType> listedIn(final Path bundle, final long version, final ClassLoader loader)
    {
        final Map<String, byte[]> files = ZipFiles.read(
            bundle, (path) -> path.startsWith(ENTRIES) && !path.endsWith("/"), 16 * EngineFile.BYTES_MAX);
        final PageIndex builds = PageIndex.of(bundle, PageIndex.BUILDS_ENTRY);
        return files.entrySet().stream()
            .map((it) -> EngineFile.read(it.getKey().substring(ENTRIES.length()), new String(it.getValue(), UTF_8)))
            .<GameType>map((file) -> new EngineType(file, version, builds, loader)).toList();
    }

    /** Returns the mark by which a master below level 8 decides on any game type: 0 for an old jar, otherwise 1. */
    public static int markOf(final GameType type)
    {
        return JarMark.isOld(type.getClass().getClassLoader()) ? 0 : 1;
    }

    /** Returns the loader of the version that has any game type. */
    public static ClassLoader loaderOf(final Object gameOrType)
    {
        return gameOrType instanceof EngineType type ? type.loader : gameOrType.getClass().getClassLoader();
    }

    /** Returns the collections that any game type declares. An engine server leaves their rules to the writer. */
    public static List<DocumentCollection> declaredBy(final GameType type)
    {
        return type instanceof EngineType ? List.of() : type.collections();
    }

    /** True if the game has a build, which only a deployment brings to the masters. */
    public boolean needsDeployment()
    {
        return !build.isEmpty();
    }

    /** Returns a name that is unique among all versions, and fit for a folder. */
    String key()
    {
        return file.name() + "-" + Keyword.text(version);
    }

    @Override
    public String name()
    {
        return file.name();
    }

    @Override
    public int seatsMax()
    {
        return file.seats();
    }

    @Override
    public int seatsMin()
    {
        return file.seatsMin();
    }

    @Override
    public Game newGame()
    {
        return new EngineGame(this);
    }

    /** An instance may wait for a second server after the first has failed. */
    @Override
    public int startTimeoutMs()
    {
        return Math.max(GameType.super.startTimeoutMs(), 2_000 * file.startSeconds());
    }

    @Override
    public int graceSeconds()
    {
        return file.graceSeconds();
    }

    @Override
    public List<DocumentCollection> collections()
    {
        return readOnlyCollections().stream().map((it) -> DocumentCollection.of(it, DocumentCollection.BYTES_MAX))
            .toList();
    }

    @Override
    public List<String> readOnlyCollections()
    {
        return file.collections().stream().filter((it) -> !it.equals(DocumentCollection.RATINGS)).toList();
    }

    @Override
    public boolean usesStore()
    {
        return !file.collections().isEmpty();
    }

    @Override
    public boolean playersMayCreate()
    {
        return !Boolean.FALSE.equals(file.playersMayCreate());
    }

    /** True if the file has the key {@code playersMayCreate}. */
    public boolean declaresCreators()
    {
        return file.playersMayCreate() != null;
    }

    @Override
    public boolean requiresAccount()
    {
        return file.requiresAccount();
    }
}
