package io.muster.game.jar;

import io.muster.game.GameType;
import io.muster.game.runner.ContextLoaders;
import io.muster.game.runner.GameTypeValidator;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.function.Consumer;
import java.util.zip.ZipFile;

/** Loads a version of a jar. Its class loader reads a private copy, so that the file may be overwritten. */
final class GameJarLoader
{
    private GameJarLoader()
    {
    }

    /**
     * Loads the game types that a jar lists in {@code META-INF/services/io.muster.game.GameType}.
     *
     * @param onCopied receives the private copy, which must be deleted when no instance needs its classes any more.
     * @throws CodedException GAME_JAR_UNUSABLE.
     */
    static List<GameType> load(final Path jar, final Consumer<File> onCopied)
    {
        try
        {
            final File copy = File.createTempFile("muster-game-", ".jar");
            copy.deleteOnExit();
            onCopied.accept(copy);
            Files.copy(jar, copy.toPath(), StandardCopyOption.REPLACE_EXISTING);
            // A class loader ignores a file that is not a jar.
            new ZipFile(copy).close();
            return typesIn(jar, copy);
        }
        catch (final CodedException ex)
        {
            throw ex;
        }
        catch (final IOException | ServiceConfigurationError | LinkageError | RuntimeException ex)
        {
            throw ErrorCode.GAME_JAR_UNUSABLE.exception(jar + " cannot be used: " + ex, ex);
        }
    }

    /** Loads the game types of a class path, after checking the jars that they come from. */
    static List<GameType> onClassPath(final ClassLoader loader)
    {
        final List<ServiceLoader.Provider<GameType>> providers =
            ServiceLoader.load(GameType.class, loader).stream().toList();
        providers.stream().map((it) -> it.type().getProtectionDomain().getCodeSource().getLocation().toString())
            .distinct().map((location) -> Path.of(URI.create(location))).filter(Files::isRegularFile)
            .forEach((jar) -> LinkCheck.check(jar, jar.toFile(), loader));
        return providers.stream().map(ServiceLoader.Provider::get).toList();
    }

    private static List<GameType> typesIn(final Path jar, final File copy) throws IOException
    {
        final ClassLoader loader =
            new JarVersion(copy);
        LinkCheck.check(jar, copy, loader);
        return ContextLoaders.call(loader, () -> typesOf(loader));
    }

    private static List<GameType> typesOf(final ClassLoader loader)
    {
        final List<GameType> types = ServiceLoader.load(GameType.class, loader).stream()
            .filter((provider) -> provider.type().getClassLoader() == loader)
            .map(ServiceLoader.Provider::get)
            .toList();
        if (types.isEmpty())
        {
            throw new IllegalArgumentException(
                "it lists no game type in META-INF/services/" + GameType.class.getName());
        }
        types.forEach(GameTypeValidator::check);
        return types;
    }
}
