package io.muster.game.jar;

import io.muster.game.GameType;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** A jar with games, and its version for new instances. Owned by the thread that watches it. */
public final class GameJar
{
    private final Path file;
    private final Map<String, JarGameType> types = new LinkedHashMap<>();
    /** Copies of all versions, since a running instance may use any of them. */
    private final List<File> copies = new ArrayList<>();
    private String loadedStamp;
    private String lastStamp;

    /** @throws CodedException GAME_JAR_UNUSABLE. */
    public GameJar(final Path file)
    {
        this.file = file;
        loadedStamp = stamp();
        lastStamp = loadedStamp;
        GameJarLoader.load(file, copies::add).forEach((type) -> types.put(type.name(), new JarGameType(type)));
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

    /** Returns the game types. These objects remain when the jar is rebuilt. */
    public List<GameType> types()
    {
        return List.copyOf(types.values());
    }

    /** Returns the game types of the present version, which a rebuilt jar does not change. */
    public List<GameType> versions()
    {
        return types.values().stream().map(JarGameType::newest).toList();
    }

    /**
     * Loads the file again if it has changed and is complete. A build takes some time to write it, so it must be the
     * same in two successive calls.
     *
     * @param onReport receives a message for the operator: which version is in use, or why the previous one remains.
     */
    void reloadIfChanged(final Consumer<String> onReport)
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
            use(GameJarLoader.load(file, copies::add));
            onReport.accept("new instances of " + String.join(", ", types.keySet()) + " use the new " + file);
        }
        catch (final CodedException ex)
        {
            onReport.accept(ex.getMessage() + "; the previous version stays in use");
        }
    }

    /** Deletes all private copies. To be called when no instance runs any more. */
    public void deleteCopies()
    {
        copies.forEach(File::delete);
    }

    private void use(final List<GameType> versions)
    {
        for (final GameType version : versions)
        {
            final JarGameType type = types.get(version.name());
            final String difference =
                type == null ? "the game " + version.name() + " is new" : type.difference(version);
            if (difference != null)
            {
                throw ErrorCode.GAME_JAR_UNUSABLE.exception(
                    file + " changes a declaration, which needs a restart: " + difference);
            }
        }
        versions.forEach((version) -> types.get(version.name()).setNewest(version));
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
