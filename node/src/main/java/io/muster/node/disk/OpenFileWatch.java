package io.muster.node.disk;

import io.muster.node.Await;
import io.muster.node.error.CodedException;
import org.agrona.ErrorHandler;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Ends a process when a file that it keeps open is deleted or replaced. The watch has a thread of its own, because a
 * stalled disk blocks the check. Close the watch before the process itself removes one of the files.
 */
public final class OpenFileWatch implements AutoCloseable
{
    private static final long INTERVAL_MS = 500;

    private final List<Path> paths;
    private final ErrorHandler onFailure;
    private final Map<Path, FileIdentity> seen = new HashMap<>();
    private volatile boolean isClosed;

    OpenFileWatch(final List<Path> paths, final ErrorHandler onFailure)
    {
        this.paths = paths;
        this.onFailure = onFailure;
        check();
    }

    /**
     * Starts a watch. A file that does not exist yet is watched as soon as it does.
     *
     * @param onFailure receives FILE_LOST, once.
     */
    public static OpenFileWatch start(final List<Path> paths, final ErrorHandler onFailure)
    {
        final OpenFileWatch watch = new OpenFileWatch(paths, onFailure);
        final Thread thread = new Thread(watch::run, "open-file-watch");
        thread.setDaemon(true);
        thread.start();
        return watch;
    }

    private void run()
    {
        while (!isClosed)
        {
            Await.delay(INTERVAL_MS);
            check();
        }
    }

    void check()
    {
        for (final Path path : paths)
        {
            final FileIdentity file = seen.computeIfAbsent(path, (unseen) -> FileIdentity.of(unseen).orElse(null));
            final Optional<CodedException> loss = file == null ? Optional.empty() : file.loss();
            if (loss.isPresent() && !isClosed)
            {
                isClosed = true;
                onFailure.onError(loss.get());
            }
        }
    }

    @Override
    public void close()
    {
        isClosed = true;
    }
}
