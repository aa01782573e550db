package io.muster.game.report;

import io.muster.node.error.ErrorCode;

import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * Prints failures of games and stuck workers, writes a thread dump for each stuck worker, and reports it on the status
 * page until it returns. Separate threads write the dumps, because agents must not block.
 */
public final class HostLog implements HostListener
{
    private final PrintStream out;
    private final FailureLog failures;
    private final ThreadDumpWriter dumps;
    private final Map<Integer, String> stuck = Collections.synchronizedMap(new TreeMap<>());

    /**
     * @param dumpDir directory of the thread dumps.
     * @param node    prefix of their file names.
     */
    public HostLog(final PrintStream out, final Path dumpDir, final String node)
    {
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
        failures.onError(failure);
    }

    @Override
    public void onWorkerStuck(final int worker, final long instanceId)
    {
        final String problem = "the game of instance " + instanceId + " does not return; worker " + worker +
            " is stuck";
        stuck.put(worker, problem);
        final Thread writer = new Thread(() -> out.println("muster: " + ErrorCode.GAME_STUCK.code() + " " + problem +
            "; thread dump: " + dumps.write("game-worker-" + worker)), "thread-dump");
        writer.setDaemon(true);
        writer.start();
    }

    @Override
    public void onWorkerReturned(final int worker)
    {
        stuck.remove(worker);
        out.println("muster: worker " + worker + " is no longer stuck");
    }

    @Override
    public void onInstancesAbandoned(final int worker, final int instances)
    {
        out.println("muster: " + ErrorCode.GAME_STUCK.code() + " " + instances +
            " instances of worker " + worker + " are abandoned");
    }
}
