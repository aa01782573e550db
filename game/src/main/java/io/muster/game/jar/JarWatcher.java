package io.muster.game.jar;

import io.muster.game.GameType;
import io.muster.node.thread.DaemonThreads;

import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Checks the jars of a game node twice a second, on its own thread. */
public final class JarWatcher implements AutoCloseable
{
    private static final long CHECK_INTERVAL_MS = 500;

    private final ScheduledExecutorService thread = DaemonThreads.scheduled("game-jars");

    /**
     * @param onLoaded receives the game types of a jar that has changed; called by this thread.
     * @param onReport receives a message for the operator about each change.
     */
    public JarWatcher(
        final List<GameJar> jars, final Consumer<List<GameType>> onLoaded, final Consumer<String> onReport)
    {
        if (!jars.isEmpty())
        {
            thread.scheduleWithFixedDelay(() -> jars.forEach((jar) -> jar.reloadIfChanged(onLoaded, onReport)),
                CHECK_INTERVAL_MS, CHECK_INTERVAL_MS, TimeUnit.MILLISECONDS);
        }
    }

    @Override
    public void close()
    {
        thread.shutdownNow();
    }
}
