package io.muster.game.report;

import io.muster.codecs.CrashKind;
import io.muster.game.crash.Crash;
import io.muster.game.crash.CrashCommands;
import io.muster.game.crash.CrashQueue;
import io.muster.game.instance.GameFailure;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.log.LogText;

import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;

/**
 * Prints failures of games and stuck workers, writes a thread dump for each stuck worker, and reports it on the status
 * page until it returns. Separate threads write the dumps, because agents must not block. Failed and abandoned
 * instances are also queued for the master's list of crashes.
 */
public final class HostLog implements HostListener
{
    private final PrintStream out;
    private final FailureLog failures;
    private final ThreadDumpWriter dumps;
    private final Map<Integer, String> stuck = Collections.synchronizedMap(new TreeMap<>());
    private final Map<Integer, Long> stuckInstances = new HashMap<>();
    private final CrashQueue crashes;
    /** The last line about a worker. Its return must not overtake the line that waits for its dump. */
    private CompletableFuture<Void> printed = CompletableFuture.completedFuture(null);

    /**
     * @param dumpDir directory of the thread dumps.
     * @param node    prefix of their file names.
     */
    public HostLog(final PrintStream out, final Path dumpDir, final String node, final CrashQueue crashes)
    {
        this.crashes = crashes;
        this.out = out;
        failures = new FailureLog(out);
        dumps = new ThreadDumpWriter(dumpDir, node);
    }

    /** Returns the reason why the node is not healthy, or null. Thread-safe. */
    public String problem()
    {
        synchronized (stuck)
        {
            return stuck.isEmpty() ? null : String.join("; ", stuck.values());
        }
    }

    @Override
    public void onError(final Throwable failure)
    {
        if (failure instanceof CodedException)
        {
            out.println("muster: " + failure.getMessage());
            return;
        }
        failures.onError(failure);
        if (failure instanceof GameFailure ofGame)
        {
            crashes.add(ofGame.crash());
        }
    }

    @Override
    public void onCallFailed(final String method, final long callId, final Throwable thrown)
    {
        failures.onError(new IllegalStateException("muster: " + ErrorCode.CALL_FAILED.code() + " call " + callId +
            " of " + method + " has failed: " + LogText.lineOf(thrown), thrown));
        crashes.add(Crash.of(callId, method.substring(0, method.indexOf('.')), 0, CrashKind.THREW, thrown));
    }

    /** Prints and lists the crash of an engine server. Any thread may call it. */
    public void onServerFailed(final Crash crash)
    {
        out.println("muster: " + ErrorCode.ENGINE_SERVER_FAILED.code() + " " + crash.exception());
        crashes.add(crash);
    }

    @Override
    public void onWorkerStuck(final int worker, final long instanceId)
    {
        final String problem = "the game of instance " + instanceId + " does not return; worker " + worker +
            " is stuck";
        stuck.put(worker, problem);
        stuckInstances.put(worker, instanceId);
        printed = printed.thenRunAsync(() -> out.println("muster: " + ErrorCode.GAME_STUCK.code() + " " + problem +
            "; thread dump: " + dumps.write("game-worker-" + worker)), HostLog::startWriter);
    }

    private static void startWriter(final Runnable task)
    {
        final Thread writer = new Thread(task, "thread-dump");
        writer.setDaemon(true);
        writer.start();
    }

    @Override
    public void onWorkerReturned(final int worker)
    {
        stuck.remove(worker);
        stuckInstances.remove(worker);
        printed = printed.exceptionally((dumpFailure) -> null)
            .thenRun(() -> out.println("muster: worker " + worker + " is no longer stuck"));
    }

    @Override
    public void onInstancesAbandoned(final int worker, final int instances)
    {
        out.println("muster: " + ErrorCode.GAME_STUCK.code() + " " + instances +
            " instances of worker " + worker + " are abandoned");
        final Long instanceId = stuckInstances.remove(worker);
        if (instanceId != null && instanceId != 0)
        {
            final Throwable call = new TimeoutException("the game does not return");
            call.setStackTrace(Thread.getAllStackTraces().entrySet().stream()
                .filter((it) -> it.getKey().getName().equals("game-worker-" + worker))
                .map(Map.Entry::getValue).findFirst().orElse(new StackTraceElement[0]));
            crashes.add(Crash.of(instanceId, "", 0, CrashKind.STUCK, call));
        }
    }

    /** Ends the node, so that its service manager restarts it. */
    @Override
    public void onAllWorkersLost()
    {
        throw ErrorCode.GAME_FATAL.exception("the node ends, since all its workers are stuck: " + problem());
    }

    @Override
    public CrashCommands nextCrash()
    {
        return crashes.poll();
    }
}
