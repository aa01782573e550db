package io.muster.game.jar;

import io.muster.game.GameType;
import io.muster.game.runner.ContextLoaders;
import io.muster.game.runner.GameLogs;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A jar of {@code game.jars}, and its newest version. Owned by the thread that watches it. */
public final class GameJar
{
    private final Path file;

    /** The types as the node has registered them. */
    private final List<GameType> declared;
    private List<GameType> newest;
    private String loadedStamp;
    private String lastStamp;

    /** @throws CodedException GAME_JAR_UNUSABLE. */
    public GameJar(final Path file)
    {
        this.file = file;
        loadedStamp = stamp();
        lastStamp = loadedStamp;
        declared = GameJarLoader.load(file, file.toString(), true);
        newest = declared;
    }

    /**
     * Returns the game types of a version, which may be an old jar. Closing their {@link JarVersion} frees them.
     *
     * @param subject names the jar in messages.
     * @throws CodedException GAME_JAR_UNUSABLE.
     */
    public static List<GameType> load(final Path file, final String subject)
    {
        return GameJarLoader.load(file, subject, false);
    }

    /**
     * Returns a value for each game type of a jar, for a tool. The classes are loaded as on a node, but they are not
     * checked, and their log lines are dropped.
     */
    public static <T> List<T> read(final Path file, final Function<GameType, T> reader) throws IOException
    {
        try (JarVersion loader = JarVersion.copyOf(file, true))
        {
            return GameLogs.muted(() ->
                ContextLoaders.call(loader, () -> GameJarLoader.listedIn(loader).stream().map(reader).toList()));
        }
    }

    /**
     * Returns the game types on the class path of this process.
     *
     * @throws CodedException GAME_JAR_UNUSABLE if the jar of a type does not fit the API of this build.
     */
    public static List<GameType> typesOnClassPath()
    {
        return GameJarLoader.onClassPath(Thread.currentThread().getContextClassLoader());
    }

    /** Returns the game types of the newest version. */
    public List<GameType> types()
    {
        return newest;
    }

    /**
     * Loads the file again if it has changed and is complete. A build takes some time to write it, so it must be the
     * same in two successive calls.
     *
     * @param onReport receives a message for the operator: which version is in use, or why the previous one remains.
     */
    void reloadIfChanged(final Consumer<List<GameType>> onLoaded, final Consumer<String> onReport)
    {
        final String stamp = stamp();
        final boolean isComplete = stamp.equals(lastStamp);
        lastStamp = stamp;
        if (!isComplete || stamp.isEmpty() || stamp.equals(loadedStamp))
        {
            return;
        }
        loadedStamp = stamp;
        try
        {
            newest = requireSameDeclarations(GameJarLoader.load(file, file.toString(), true));
            onLoaded.accept(newest);
            onReport.accept("new instances of " +
                newest.stream().map(GameType::name).collect(Collectors.joining(", ")) + " use the new " + file);
        }
        catch (final CodedException ex)
        {
            onReport.accept(ex.getMessage() + "; the previous version stays in use");
        }
    }

    /** The master and the players know the declarations of the node's start. */
    private List<GameType> requireSameDeclarations(final List<GameType> types)
    {
        for (final GameType type : types)
        {
            final String difference = declared.stream().filter((it) -> it.name().equals(type.name())).findFirst()
                .map((before) -> differenceOf(declarationsOf(before), declarationsOf(type)))
                .orElse("the game " + type.name() + " is new");
            if (!difference.isEmpty())
            {
                JarVersion.of(type).close();
                throw ErrorCode.GAME_JAR_UNUSABLE.exception(
                    file + " changes a declaration, which needs a restart or a deployment: " + difference);
            }
        }
        return types;
    }

    private static String differenceOf(final List<String> before, final List<String> now)
    {
        return IntStream.range(0, before.size()).filter((i) -> !before.get(i).equals(now.get(i)))
            .mapToObj((i) -> before.get(i) + " is " + now.get(i) + " now").findFirst().orElse("");
    }

    private static List<String> declarationsOf(final GameType type)
    {
        return List.of("seatsMin " + type.seatsMin(), "seatsMax " + type.seatsMax(),
            "ticksPerSecond " + type.ticksPerSecond(), "inputBytesMax " + type.inputBytesMax(),
            "playersMayCreate " + type.playersMayCreate(),
            "startTimeoutMs " + type.startTimeoutMs(), "attributes " + type.attributes(), "tags " + type.tags(),
            "collections " + type.collections(), "usesStore " + type.usesStore(),
            "readOnlyCollections " + type.readOnlyCollections(),
            "leaderboards " + type.leaderboards(), "tradableAssets " + type.tradableAssets(),
            "requiresAccount " + type.requiresAccount(), "spectatorsMax " + type.spectatorsMax(),
            "wantsStandby " + type.wantsStandby(), "isDurable " + type.isDurable());
    }

    /** Returns a text that changes whenever the file does; empty while there is none. */
    private String stamp()
    {
        try
        {
            return Files.getLastModifiedTime(file).toMillis() + " " + Files.size(file);
        }
        catch (final IOException ex)
        {
            return "";
        }
    }
}
