package io.muster.operations.host;

import io.muster.node.log.NodeLog;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Rotates the logs of a host agent's processes. It has a thread of its own, so that a long copy delays no restart. */
final class HostLogs implements AutoCloseable
{
    /** Older files of each log. */
    static final int OLDER_MAX = 4;

    private static final int CHECK_INTERVAL_S = 1;

    private final ScheduledExecutorService thread =
        Executors.newSingleThreadScheduledExecutor((task) -> new Thread(task, "host-logs"));
    private final HostSettings settings;
    private final List<String> names;
    private final HostAudit audit;
    private final LogRotation rotation;
    /** The logs whose failure was reported. */
    private final Set<String> failing = new HashSet<>();

    /** @param names of the processes. */
    HostLogs(final HostSettings settings, final List<String> names, final HostAudit audit)
    {
        this.settings = settings;
        this.names = names;
        this.audit = audit;
        rotation = new LogRotation(settings.logBytesMax(), OLDER_MAX);
    }

    /** Starts the thread, unless the settings leave the logs to another tool. */
    void start()
    {
        if (rotation.bytesMax() > 0)
        {
            thread.scheduleWithFixedDelay(this::rotateFull, 0, CHECK_INTERVAL_S, TimeUnit.SECONDS);
        }
    }

    void rotateFull()
    {
        names.stream().filter((name) -> rotation.isFull(settings.log(name))).forEach(this::rotate);
    }

    private void rotate(final String name)
    {
        try
        {
            final String done = rotation.copyAndTruncate(settings.log(name));
            System.out.println(NodeLog.withTime(done));
            audit.done(name, done);
            failing.remove(name);
        }
        catch (final IOException ex)
        {
            if (failing.add(name))
            {
                System.out.println(NodeLog.withTime("could not rotate the log of " + name + " and will retry: " + ex));
            }
        }
    }

    /** Lets a rotation that has begun end. */
    @Override
    public void close()
    {
        thread.shutdown();
    }
}
