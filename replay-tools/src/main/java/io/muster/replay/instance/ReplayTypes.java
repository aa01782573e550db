package io.muster.replay.instance;

import io.muster.codecs.Keyword;
import io.muster.game.GameType;
import io.muster.game.jar.GameJar;
import io.muster.game.jar.JarVersion;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.version.VersionFile;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Chooses the classes with which a journal is replayed: those that the caller has named, or else the bundle of the
 * recorded version from a capture, or else a fallback.
 */
public final class ReplayTypes
{
    private final List<LoadedTypes> named;
    private final Supplier<List<LoadedTypes>> fallbackLoader;
    private List<LoadedTypes> fallback;
    /** The last bundle that was needed. Each version would keep its classes and a copy of its file. */
    private List<GameType> bundle = List.of();
    private long bundleVersion;

    /** @param source describes where the types come from. */
    private record LoadedTypes(String source, long version, Collection<GameType> types)
    {
    }

    private ReplayTypes(final List<LoadedTypes> named, final Supplier<List<LoadedTypes>> fallbackLoader)
    {
        this.named = named;
        this.fallbackLoader = fallbackLoader;
    }

    /** Uses the given types. */
    static ReplayTypes of(final Collection<GameType> types)
    {
        return new ReplayTypes(List.of(new LoadedTypes("the given game type", Keyword.NONE, types)), List::of);
    }

    /**
     * Uses jars before and after the bundle, and the class path last.
     *
     * @throws CodedException OPTION_INVALID, GAME_JAR_UNUSABLE.
     */
    public static ReplayTypes ofJars(final List<Path> named, final List<Path> fallback)
    {
        return new ReplayTypes(named.stream().flatMap(ReplayTypes::load).toList(), () -> Stream.concat(
            fallback.stream().flatMap(ReplayTypes::load),
            Stream.of(new LoadedTypes("the game on the class path", Keyword.NONE, GameJar.typesOnClassPath())))
            .toList());
    }

    /** A jar that no compiler has seen may have run as an old jar, or with the mark that a node has given it. */
    private static Stream<LoadedTypes> load(final Path jar)
    {
        try
        {
            final long version = VersionFile.versionOf(jar);
            final List<GameType> ofToday = new GameJar(jar).types();
            return (JarVersion.of(ofToday.get(0)).version() == version ? Stream.of(ofToday) :
                Stream.of(ofToday, GameJar.load(jar, jar.toString()))).map((types) ->
                {
                    final long loaded = JarVersion.of(types.get(0)).version();
                    return new LoadedTypes(jar + ", which is version " + Keyword.text(loaded), loaded, types);
                });
        }
        catch (final IOException ex)
        {
            throw ErrorCode.OPTION_INVALID.exception("there is no " + jar, ex);
        }
    }

    /**
     * Returns the types for a game. They lack the game only if it has no version.
     *
     * @param onNote receives a remark if the types are not of the recorded version.
     * @throws CodedException NO_GAME, GAME_JAR_UNUSABLE.
     */
    Collection<GameType> typesOf(final RecordedGame game, final List<Path> captures, final Consumer<String> onNote)
    {
        LoadedTypes chosen = withGame(named, game);
        try
        {
            if (chosen == null && loadBundle(game.version(), captures))
            {
                return bundle;
            }
        }
        catch (final CodedException unusable)
        {
            // In a test of the game's own project, the classes on the class path hide those of the bundle.
            if (fallbackWith(game) == null)
            {
                throw unusable;
            }
        }

        chosen = chosen == null ? fallbackWith(game) : chosen;
        if (game.version() == Keyword.NONE)
        {
            return chosen == null ? List.of() : chosen.types;
        }

        final String ran = "the instance ran version " + game.versionName() + " of the game " + game.name();
        if (chosen == null)
        {
            throw ErrorCode.NO_GAME.exception(ran + ", whose bundle " + fileOf(captures.get(0), game.version()) +
                " is missing or damaged" + (captures.size() > 1 ? ", as in the other captures" : ""));
        }
        if (chosen.version != game.version())
        {
            onNote.accept(ran + ", but this replay uses " + chosen.source);
        }
        return chosen.types;
    }

    private LoadedTypes fallbackWith(final RecordedGame game)
    {
        fallback = fallback == null ? fallbackLoader.get() : fallback;
        return withGame(fallback, game);
    }

    private static LoadedTypes withGame(final List<LoadedTypes> all, final RecordedGame game)
    {
        return all.stream().filter((it) -> game.typeIn(it.types) != null)
            .min(Comparator.comparing((it) -> game.version() == Keyword.NONE ? !hasOldRules(it) :
            it.version != game.version())).orElse(null);
    }

    /** Only early releases have recorded the game of a jar without its version. */
    private static boolean hasOldRules(final LoadedTypes loaded)
    {
        return loaded.types.stream().map(JarVersion::of).anyMatch((jar) -> jar != null && jar.isOld());
    }

    private boolean loadBundle(final long version, final List<Path> captures)
    {
        if (version != Keyword.NONE && version != bundleVersion)
        {
            captures.stream().map((capture) -> fileOf(capture, version)).filter(VersionFile.bundleOf(version)::isIn)
                .findFirst().map((file) -> GameJar.load(file, file.toString())).ifPresent((loaded) ->
                {
                    bundle.stream().limit(1).map(JarVersion::of).forEach(JarVersion::close);
                    bundle = loaded;
                    bundleVersion = version;
                });
        }
        return version != Keyword.NONE && version == bundleVersion;
    }

    private static Path fileOf(final Path capture, final long version)
    {
        return capture.resolve(VersionFile.FOLDER).resolve(VersionFile.bundleOf(version).name());
    }
}
