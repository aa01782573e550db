package io.muster.game.jar;

import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Checks the jars of a game node twice a second, on its own thread. */
public final class JarWatcher implements AutoCloseable
{
    private static final long CHECK_INTERVAL_MS = 500;

    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor((work) ->
    {
        final Thread watcher = new Thread(work, "game-jars");
        watcher.setDaemon(true);
        return watcher;
    });

    private final List<GameJar> jars;

    /** @param onReport receives a message for the operator when a jar has changed; called by this thread. */
    public JarWatcher(final List<GameJar> jars, final Consumer<String> onReport)
    {
        this.jars = jars;
        if (!jars.isEmpty())
        {
            thread.scheduleWithFixedDelay(
                () -> jars.forEach((jar) -> jar.reloadIfChanged(onReport)), CHECK_INTERVAL_MS, CHECK_INTERVAL_MS,
                TimeUnit.MILLISECONDS);
        }
    }

    /** Stops the thread and deletes copies. To be called when no instance runs any more. */
    @Override
    public void close()
    {
        thread.shutdownNow();
        jars.forEach(GameJar::deleteCopies);
    }
}
