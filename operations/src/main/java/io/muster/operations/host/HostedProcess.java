package io.muster.operations.host;

import io.muster.node.platform.Platform;
import io.muster.operations.host.ClusterFile.ProcessEntry;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A process of this machine: whether it shall run, and whether it does. */
final class HostedProcess
{
    /** A node closes within ten seconds, and a launcher waits half a minute for its node. */
    private static final long STOP_MS_MAX = 35_000;

    private final HostSettings settings;
    private final RestartDelay delay;
    private ProcessEntry entry;
    private ProcessHandle process;
    private String nextBuild;
    private boolean isStartRequested;
    private long stopDeadlineMs;

    /** The phases of a process, as replies name them. */
    enum Phase
    {
        /** It runs. */
        RUNNING,
        /** It has received a signal and still runs. */
        STOPPING,
        /** An operator has stopped it. */
        STOPPED,
        /** It has ended by itself and will be restarted. */
        FAILED
    }

    HostedProcess(final HostSettings settings, final ProcessEntry entry, final long nowMs)
    {
        this.settings = settings;
        this.entry = entry;
        delay = new RestartDelay(nowMs);
        process = entry.process().orElse(null);
        nextBuild = entry.build();
    }

    ProcessEntry entry()
    {
        return entry;
    }

    Phase phase()
    {
        if (isRunning())
        {
            return stopDeadlineMs == 0 ? Phase.RUNNING : Phase.STOPPING;
        }
        return isStartRequested ? Phase.STOPPING : entry.isStopped() ? Phase.STOPPED : Phase.FAILED;
    }

    private boolean isRunning()
    {
        return process != null && ProcessFiles.isRunning(process);
    }

    /** Stops the process. */
    void stop(final long nowMs)
    {
        entry = entry.stopped();
        isStartRequested = false;
        signal(nowMs);
    }

    /** Starts the process, after it has stopped if it runs. @param build null for the default one. */
    void start(final String build, final long nowMs)
    {
        nextBuild = build;
        isStartRequested = true;
        signal(nowMs);
    }

    /** Sends SIGKILL. Unless a stop was requested, the process is restarted as after a crash. */
    void kill()
    {
        if (isRunning())
        {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }

    private void signal(final long nowMs)
    {
        if (isRunning() && stopDeadlineMs == 0)
        {
            process.destroy();
            stopDeadlineMs = nowMs + STOP_MS_MAX;
        }
    }

    /**
     * Continues what was requested, and restarts a process that has ended by itself.
     *
     * @return what was done, or null.
     */
    String poll(final long nowMs) throws IOException
    {
        if (isRunning())
        {
            if (stopDeadlineMs != 0 && nowMs >= stopDeadlineMs)
            {
                kill();
                stopDeadlineMs = nowMs + STOP_MS_MAX;
                return "killed";
            }
            return null;
        }
        final boolean wasStopping = stopDeadlineMs != 0;
        stopDeadlineMs = 0;
        if (isStartRequested)
        {
            isStartRequested = false;
            // A build that cannot be started is tried again later, and not the previous one.
            entry = entry.requested(nextBuild);
            entry = entry.started(launch(nextBuild), nextBuild);
            return "started";
        }
        if (!entry.isStopped() && delay.isDue(nowMs))
        {
            final String error = ProcessFiles.lastError(settings.log(entry.name()));
            entry = entry.restarted(launch(entry.build()), error);
            return error == null ? "restarted" : "restarted after " + error;
        }
        return wasStopping ? "stopped" : null;
    }

    private ProcessHandle launch(final String build) throws IOException
    {
        final List<String> command = settings.command(entry.name(), build);
        final Path log = settings.log(entry.name());
        Files.createDirectories(log.getParent());
        process = new ProcessBuilder(command)
            .redirectInput(Platform.NO_INPUT)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
            .start().toHandle();
        return process;
    }
}
