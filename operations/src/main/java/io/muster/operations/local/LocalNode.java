package io.muster.operations.local;

import io.muster.node.Await;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.log.LogFormat;
import io.muster.node.log.NodeLog;
import io.muster.node.platform.Platform;
import io.muster.operations.host.ProcessFiles;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** One node of a local cluster and its process, which can be stopped and started again. */
public final class LocalNode
{
    private static final long STOP_MS = 30_000;
    private static final long KILL_MS = 5_000;
    private static final int LOG_LINES = 8;

    private final NodeSpec spec;
    private final ClusterPlan.NodePlacement placement;
    private final boolean isElsewhere;
    private Supplier<ProcessHandle> latest;
    private Run run = new Run();
    private List<String> furtherFlags = List.of();

    /** The current process, which the two nodes of a front process share. */
    private static final class Run
    {
        /** The threads that record a report read it too. */
        volatile ProcessHandle process;
        /** Referenced so that the pipe to the node stays open while this process runs. */
        Process parentPipe;
        long logBegin;
    }

    /** Returns the nodes of a plan, without processes. */
    static List<LocalNode> allOf(final ClusterPlan plan)
    {
        final Map<String, Run> runs = new HashMap<>();
        final List<LocalNode> nodes =
            plan.nodes().stream().map((spec) -> new LocalNode(spec, plan.placement())).toList();
        for (final LocalNode node : nodes)
        {
            node.run = runs.computeIfAbsent(node.spec.processName(), (name) -> new Run());
            node.furtherFlags = plan.furtherFlags(node.spec);
        }
        return nodes;
    }

    LocalNode(final NodeSpec spec, final ClusterPlan.NodePlacement placement)
    {
        this(spec, placement, false);
    }

    private LocalNode(final NodeSpec spec, final ClusterPlan.NodePlacement placement, final boolean isElsewhere)
    {
        this.spec = spec;
        this.placement = placement;
        this.isElsewhere = isElsewhere;
    }

    /** Returns a node whose process is not managed here, and which counts as alive. */
    static LocalNode elsewhere(final NodeSpec spec)
    {
        return new LocalNode(spec, ClusterPlan.NodePlacement.LOOPBACK, true);
    }

    /** Creates a node that a host agent restarts. @param latest returns its present process, or null. */
    LocalNode(final NodeSpec spec, final Supplier<ProcessHandle> latest)
    {
        this(spec, ClusterPlan.NodePlacement.LOOPBACK);
        this.latest = latest;
        run.process = latest.get();
    }

    public NodeSpec spec()
    {
        return spec;
    }

    /** Returns the name, such as {@code master-0}. */
    public String name()
    {
        return spec.name();
    }

    /** True if the process runs. A zombie process does not count. */
    public boolean isAlive()
    {
        if (latest != null && !isRunning())
        {
            final ProcessHandle restarted = latest.get();
            run.process = restarted == null ? run.process : restarted;
        }
        return isElsewhere || isRunning();
    }

    /** True if the process runs on this machine. */
    boolean isRunningHere()
    {
        return !isElsewhere && isAlive();
    }

    private boolean isRunning()
    {
        return run.process != null && ProcessFiles.isRunning(run.process);
    }

    /** Returns the process, if it was ever started. */
    public Optional<ProcessHandle> process()
    {
        return Optional.ofNullable(run.process);
    }

    /** Returns the exit status, if this process has started the node and the node has ended. */
    public OptionalInt exitStatus()
    {
        return run.parentPipe == null || run.parentPipe.isAlive() ?
            OptionalInt.empty() : OptionalInt.of(run.parentPipe.exitValue());
    }

    /**
     * Starts the process, and does not wait until it is ready.
     *
     * @param endsWithParent true if the node is to stop when this process ends for any reason.
     */
    void start(final boolean endsWithParent)
    {
        final List<String> command = command(endsWithParent ? spec.jvmFlags() : backgroundFlags());
        if (endsWithParent)
        {
            command.add("--stop-with-parent");
        }
        try
        {
            Files.createDirectories(spec.log().getParent());
            run.logBegin = Files.exists(spec.log()) ? Files.size(spec.log()) : 0;
            run.parentPipe = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectInput(endsWithParent ? ProcessBuilder.Redirect.PIPE :
                    ProcessBuilder.Redirect.from(Platform.NO_INPUT))
                .redirectOutput(ProcessBuilder.Redirect.appendTo(spec.log().toFile()))
                .start();
            run.process = run.parentPipe.toHandle();
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Returns the flags of a JVM that outlives this process. Its log is read much later, so its lines have times. */
    List<String> backgroundFlags()
    {
        return Stream.concat(spec.jvmFlags().stream(), Stream.of(NodeLog.TIMES_FLAG)).toList();
    }

    /** Returns the command that starts the process. */
    List<String> command(final List<String> jvmFlags)
    {
        final List<String> command = new ArrayList<>(placement.prefix(name()));
        command.addAll(JvmCommandLine.node(
            spec.program(), Stream.concat(jvmFlags.stream(), furtherFlags.stream()).toList()));
        command.addAll(List.of("--config", spec.config().toString()));
        return command;
    }

    /** True if the node has printed its {@code ready} line. */
    boolean isReady()
    {
        return logText().lines().map(LogFormat::toPlain).anyMatch((line) -> line.startsWith("ready "));
    }

    /** @throws CodedException NODE_FAILED with the end of the node's log. */
    void failIfEnded()
    {
        if (!isAlive())
        {
            throw failure(ErrorCode.NODE_FAILED, "ended");
        }
    }

    /**
     * Acts as the supervisor while a cluster starts. On a slow machine the first leader may change while a master joins
     * it, and that master then stops in order to be restarted.
     *
     * @return true if the process was restarted.
     * @throws CodedException NODE_FAILED if it has ended for another reason.
     */
    boolean restartOrFailIfEnded(final boolean endsWithParent)
    {
        if (isAlive())
        {
            return false;
        }
        if (!logText().contains(ErrorCode.JOIN_STUCK.code()))
        {
            failIfEnded();
        }
        start(endsWithParent);

        return true;
    }

    /** Returns the failure NODE_START_TIMEOUT with the end of the node's log. */
    CodedException late()
    {
        return failure(ErrorCode.NODE_START_TIMEOUT, "was not ready in time");
    }

    private CodedException failure(final ErrorCode error, final String problem)
    {
        // The frames of a stack trace would push its message out.
        final List<String> lines = logText().lines().filter((line) -> !line.contains("\tat ")).toList();
        final String end = String.join("\n", lines.subList(Math.max(0, lines.size() - LOG_LINES), lines.size()));
        return new CodedException(error, name() + " " + problem + "; its log " + spec.log() + " ends with\n" + end);
    }

    /** Returns the offset in the log, in bytes, at which the output of the current process begins. */
    public long logBegin()
    {
        return run.logBegin;
    }

    /** Returns the log output of the current process. */
    public String logText()
    {
        try
        {
            // The nodes of a server have no logs of their own.
            final byte[] bytes = Files.exists(spec.log()) ? Files.readAllBytes(spec.log()) : new byte[0];
            final int begin = (int)Math.min(run.logBegin, bytes.length);
            return new String(bytes, begin, bytes.length - begin, StandardCharsets.UTF_8);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Sends SIGKILL and waits until the process has ended. */
    void kill()
    {
        if (isAlive())
        {
            run.process.destroyForcibly();
            awaitEnd(KILL_MS);
        }
    }

    /** Sends SIGTERM without waiting; the node shuts down gracefully. */
    void requestStop()
    {
        if (isAlive())
        {
            run.process.destroy();
        }
    }

    /** Waits until the process has ended, and kills it after a timeout. */
    void awaitStopped()
    {
        if (isAlive() && !awaitEnd(STOP_MS))
        {
            kill();
        }
    }

    private boolean awaitEnd(final long timeoutMs)
    {
        return Await.within(timeoutMs, () -> !isAlive());
    }

    @Override
    public String toString()
    {
        return name();
    }
}
