package io.muster.node.process;

import io.muster.node.ExitCall;
import io.muster.node.disk.ScratchDirectory;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.log.LogFormat;
import io.muster.node.log.NodeLog;
import io.muster.node.machine.OpenFileLimit;
import io.muster.node.settings.Settings;
import io.muster.node.time.PauseWatch;
import io.muster.node.time.RunClock;

import java.io.IOException;
import java.io.OutputStream;
import java.security.Security;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/**
 * The main method of every node: {@code NodeProcess.run(args, SessionNode::new)}. Its options are {@code --config
 * FILE}, {@code --set name=value}, {@code --print-settings}, and {@code --stop-with-parent}, which stops the node when
 * its standard input is closed because the parent process has ended.
 * <p>
 * Prints one line {@code ready <kind> <id> ...} on standard output when the node is up, or one line {@code muster:
 * M0110 ...} on standard error. The exit status is 0 after a signal, else {@link ErrorCode#exitStatus}. A node that
 * does not close within {@link Node#closeLimitS} is halted, and one that was suspended for too long is halted at
 * once, unless it {@link Node#outlastsPauses}.
 */
public final class NodeProcess
{
    static final int CLOSE_LIMIT_S = 10;

    private static final long START_POLL_MS = 50;
    /** The JVM would keep an address for half a minute, and hide a change from the refresh of names. */
    private static final String ADDRESS_CACHE_S = "1";

    private final CountDownLatch stop = new CountDownLatch(1);
    private final CountDownLatch closed = new CountDownLatch(1);
    private final AtomicReference<Throwable> failure = new AtomicReference<>();
    private final NodeLog log = new NodeLog();

    private OpenFileLimit openFiles;
    /** Null before the start, and for a node that outlasts pauses. */
    private volatile SuspensionWatch suspensionWatch;
    private volatile Node running;
    private volatile boolean isReady;

    private NodeProcess()
    {
    }

    /** Runs the node until a signal or a failure, and then exits the JVM. */
    public static void run(final String[] args, final Function<Settings, Node> nodeOf)
    {
        new NodeProcess().runNode(args, nodeOf);
    }

    private void runNode(final String[] args, final Function<Settings, Node> nodeOf)
    {
        // Before the first host is resolved. A master may return with another address and the same name.
        Security.setProperty("networkaddress.cache.ttl", ADDRESS_CACHE_S);
        Security.setProperty("networkaddress.cache.negative.ttl", ADDRESS_CACHE_S);
        try
        {
            final NodeArguments arguments = NodeArguments.parse(args);
            if (!arguments.printsSettings())
            {
                ScratchDirectory.allowData();
            }
            final List<String> warnings = new ArrayList<>();
            final Settings settings;
            final Node node;
            try
            {
                settings = startLog(arguments, warnings);
                node = nodeOf.apply(settings);
            }
            finally
            {
                // Warnings have the format of the log, and may explain a failure.
                warnings.forEach(Settings::printWarning);
            }
            settings.rejectUnknown();
            if (arguments.printsSettings())
            {
                System.out.print(settings.toText());
            }
            else
            {
                settings.validate();
                openFiles = OpenFileLimit.ofThisProcess();
                openFiles.warn(node.socketDemand(), System.err::println);
                running = node;
                watchPauses(node);
                Thread.setDefaultUncaughtExceptionHandler(this::onUncaught);
                Runtime.getRuntime().addShutdownHook(new Thread(this::onShutdown, "shutdown"));
                if (arguments.stopsWithParent())
                {
                    startDaemon(this::awaitParentExit, "parent-watch");
                }
                runUntilStopped(node);
            }
        }
        catch (final Throwable thrown)
        {
            onFailure(thrown);
        }
        closed.countDown();
        log.stop();
        System.exit(exitStatus());
    }

    /** Reads the settings and starts the log. */
    private Settings startLog(final NodeArguments arguments, final List<String> warnings)
    {
        final Settings settings = Settings.of(arguments.config(), arguments.overrides(), warnings::add)
            .over(arguments.baseConfig());
        final LogFormat format = LogFormat.of(settings);
        log.start(arguments.printsSettings() ? LogFormat.PLAIN : format);

        return settings;
    }

    private void watchPauses(final Node node)
    {
        if (node.outlastsPauses())
        {
            PauseWatch.start((line) -> startDaemon(() -> System.err.println(line), "pause-report"));
        }
        else
        {
            suspensionWatch = new SuspensionWatch(System.nanoTime());
            suspensionWatch.start(this::onFailure);
        }
    }

    private void runUntilStopped(final Node node) throws InterruptedException
    {
        try
        {
            final String description = node.start(this::onFailure);
            if (awaitStarted(node))
            {
                isReady = true;
                System.out.println("ready " + description);
            }
            stop.await();
        }
        catch (final OutOfMemoryError ex)
        {
            onFailure(ErrorCode.MEMORY_SHORT.exception("the JVM has too little memory for these settings (" +
                ex.getMessage() + "); raise -Xmx and -XX:MaxDirectMemorySize, or lower the sizes of buffers", ex));
        }
        catch (final Throwable thrown)
        {
            onFailure(thrown);
        }

        startDaemon(this::haltIfNotClosed, "close-limit");
        node.close();
    }

    /** Returns false if the process has to stop before. */
    private boolean awaitStarted(final Node node) throws InterruptedException
    {
        while (!node.hasStarted())
        {
            if (stop.await(START_POLL_MS, TimeUnit.MILLISECONDS))
            {
                return false;
            }
        }
        return true;
    }

    private static void startDaemon(final Runnable task, final String name)
    {
        final Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        thread.start();
    }

    /** A thread of a game or a library may end with an exception, but the node cannot survive a failure of the JVM. */
    private void onUncaught(final Thread thread, final Throwable thrown)
    {
        if (thrown instanceof VirtualMachineError && !(thrown instanceof StackOverflowError))
        {
            onFailure(thread, thrown);
        }
        else
        {
            System.err.println(NodeLog.withTrace("muster: the thread " + thread.getName() + " has ended", thrown));
        }
    }

    private void onFailure(final Throwable thrown)
    {
        // After a signal during the start, a library cannot add its shutdown hook, or that hook has closed it.
        // If that happens in the initializer of a class, each use of the class throws a LinkageError.
        final boolean isOfLibrary =
            thrown instanceof LinkageError || thrown instanceof RuntimeException && !(thrown instanceof CodedException);
        if (!(isOfLibrary && !isReady && (stop.getCount() == 0 || "Shutdown in progress".equals(thrown.getMessage()))))
        {
            onFailure(Thread.currentThread(), thrown);
        }
    }

    /** Without memory for the report there is none for an orderly stop either, so the process is halted. */
    private void onFailure(final Thread thread, final Throwable thrown)
    {
        try
        {
            fail(running == null ? thrown : openFiles.explain(running.explain(thread, thrown)));
        }
        catch (final OutOfMemoryError ex)
        {
            Runtime.getRuntime().halt(ErrorCode.MEMORY_SHORT.exitStatus());
        }
    }

    /**
     * Reports the first failure only, since later ones are usually its consequences. After a suspension many threads
     * may fail before the watch notices it, so the watch is queried first.
     */
    private void fail(final Throwable thrown)
    {
        final CodedException suspension = suspensionWatch == null ? null : suspensionWatch.failure(System.nanoTime());
        final Throwable cause = suspension == null ? thrown : suspension;
        if (failure.compareAndSet(null, cause))
        {
            final CodedException reason = CodedException.of(cause);
            log.error(reason.error() == ErrorCode.BUG ? NodeLog.withTrace(reason.report(), cause) : reason.report());
            if (suspension != null)
            {
                log.stop();
                Runtime.getRuntime().halt(exitStatus());
            }
        }
        stop.countDown();
    }

    /** The operating system closes the pipe when the parent process ends, for whatever reason. */
    private void awaitParentExit()
    {
        try
        {
            System.in.transferTo(OutputStream.nullOutputStream());
        }
        catch (final IOException ignore)
        {
            // A pipe that cannot be read has no parent process at its other end.
        }
        stop.countDown();
    }

    /**
     * The JVM waits for this thread; without the halt it would exit with the status of the signal. A call of
     * System.exit before the node has closed is a failure, since with the status 0 nothing would restart the node.
     */
    private void onShutdown()
    {
        ExitCall.find().filter((call) -> closed.getCount() > 0).ifPresent((call) -> onFailure(call.thread(), call));
        stop.countDown();
        haltIfNotClosed();
    }

    private void haltIfNotClosed()
    {
        try
        {
            if (!awaitClosed())
            {
                System.err.println("muster: the node did not close within " + running.closeLimitS() + " s");
            }
        }
        catch (final InterruptedException ignore)
        {
            Thread.currentThread().interrupt();
        }
        try
        {
            log.stop();
        }
        finally
        {
            Runtime.getRuntime().halt(exitStatus());
        }
    }

    /** Returns false after the node's limit. A pause must not take the time in which a server saves its games. */
    private boolean awaitClosed() throws InterruptedException
    {
        final long deadlineNs = RunClock.INSTANCE.nanoTime() + TimeUnit.SECONDS.toNanos(running.closeLimitS());
        while (!closed.await(deadlineNs - RunClock.INSTANCE.nanoTime(), TimeUnit.NANOSECONDS))
        {
            if (RunClock.INSTANCE.nanoTime() - deadlineNs >= 0)
            {
                return false;
            }
        }
        return true;
    }

    private int exitStatus()
    {
        final Throwable thrown = failure.get();
        return thrown == null ? 0 : CodedException.of(thrown).error().exitStatus();
    }
}
