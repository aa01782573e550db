package io.muster.benchmarks.game;

import io.muster.game.GameType;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;

/** Offers {@link EchoGame} on a game node of this process, but on no other with the same class path. */
public final class EchoGameInstaller implements AutoCloseable
{
    private final URLClassLoader loader;

    /** @param dir directory for a file with the name of the game type. */
    public EchoGameInstaller(final Path dir)
    {
        final Path services = dir.resolve("services");
        final Path names = services.resolve("META-INF/services");
        try
        {
            Files.createDirectories(names);
            Files.writeString(names.resolve(GameType.class.getName()), EchoGame.Type.class.getName());
            loader = new URLClassLoader(
                new URL[]{services.toUri().toURL()}, Thread.currentThread().getContextClassLoader());
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Starts a game node, which finds its game types by the class loader of this thread. */
    public <T> T start(final Supplier<T> node)
    {
        final Thread thread = Thread.currentThread();
        final ClassLoader defaultLoader = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        try
        {
            return node.get();
        }
        finally
        {
            thread.setContextClassLoader(defaultLoader);
        }
    }

    @Override
    public void close() throws IOException
    {
        loader.close();
    }
}
