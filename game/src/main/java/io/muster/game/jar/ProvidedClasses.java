package io.muster.game.jar;

import io.muster.game.GameType;
import io.muster.game.guard.GameThread;
import io.muster.game.guard.GuardedCalls;
import io.muster.game.log.GameLogger;
import io.muster.game.log.JulLogger;
import org.agrona.DirectBuffer;

import java.net.URL;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The classes of a node that a jar sees beside the JDK: the game API and Agrona. */
final class ProvidedClasses
{
    private static final ClassLoader NODE = GameType.class.getClassLoader();

    /** The game node has packages below that of the API, so only the location of a file tells them apart. */
    private static final List<String> LOCATIONS =
        Stream.of(GameType.class, DirectBuffer.class).map(ProvidedClasses::locationOf).toList();

    /** The classes that the loader's added code calls. */
    private static final Set<String> CALLED =
        Stream.of(GameThread.class, GuardedCalls.class, GameLogger.class, JulLogger.class)
        .map((type) -> fileOf(type.getName())).collect(Collectors.toUnmodifiableSet());

    private ProvidedClasses()
    {
    }

    /** Returns a file of these classes by its path, or null. */
    static URL find(final String path)
    {
        final URL file = path.startsWith("io/muster/game/") || path.startsWith("org/agrona/") ?
            NODE.getResource(path) : null;
        return file != null && (CALLED.contains(path) || LOCATIONS.stream().anyMatch(file.toString()::startsWith)) ?
            file : null;
    }

    /** Returns the path of the file of a class. */
    static String fileOf(final String className)
    {
        return className.replace('.', '/') + ".class";
    }

    private static String locationOf(final Class<?> type)
    {
        final String path = fileOf(type.getName());
        final String url = NODE.getResource(path).toString();
        return url.substring(0, url.length() - path.length());
    }
}
