package io.muster.replay.instance;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Runs {@link InstanceQueries} in a child process. A replay calls a game, which may hang, exit or fill the heap exactly
 * as it did live, and the caller must survive that. The child starts with the first query, and ends when it is idle.
 * Any thread may call; queries wait for each other.
 */
public final class InstanceProcess
{
    private static final long REPLY_S_MAX = 25;
    private static final long IDLE_S_MAX = 300;

    private final List<Path> jars;
    private ChildProcess child;
    /** The captures and the versions of the jars with which the child has started. */
    private String setup;
    private CompletableFuture<Void> idleTimer = new CompletableFuture<>();

    private record ChildQuery(boolean isForMoves, List<String> captures, List<String> jars,
        Map<String, String> parameters)
    {
    }

    /** @param jars for instances whose captures lack the bundle of their version. */
    public InstanceProcess(final List<Path> jars)
    {
        this.jars = jars;
    }

    /** Returns {@link InstanceQueries#state}. @throws CodedException if the instance cannot be replayed. */
    public ObjectNode state(final List<Path> captures, final Map<String, String> parameters)
    {
        return ask(new ChildQuery(false, names(captures), names(jars), parameters));
    }

    /** Returns {@link InstanceQueries#moves}. @throws CodedException if the instance cannot be replayed. */
    public ObjectNode moves(final List<Path> captures, final Map<String, String> parameters)
    {
        return ask(new ChildQuery(true, names(captures), names(jars), parameters));
    }

    private static List<String> names(final List<Path> files)
    {
        return files.stream().map(Path::toString).toList();
    }

    private synchronized ObjectNode ask(final ChildQuery query)
    {
        final boolean isIdleTooLong = !idleTimer.complete(null);
        final String needed = query.captures + " " + query.jars.stream().map(File::new)
            .map((jar) -> jar.lastModified() + " " + jar.length()).toList();
        if (isIdleTooLong || !needed.equals(setup) || !child.isAlive())
        {
            Optional.ofNullable(child).ifPresent(ChildProcess::kill);
            child = new ChildProcess(InstanceProcess.class, "-XX:+ExitOnOutOfMemoryError");
            setup = needed;
        }

        final CompletableFuture<Void> replyTimer = child.killAfter(REPLY_S_MAX);
        final ObjectNode reply = child.exchange(query);
        final boolean isLate = !replyTimer.complete(null);
        idleTimer = child.killAfter(reply == null ? 0 : IDLE_S_MAX);
        if (reply == null)
        {
            setup = null;
            throw ErrorCode.GAME_FATAL.exception((isLate ? "the replay has not ended within " + REPLY_S_MAX + " s" :
                "the game has ended the process of the replay, or needs more memory than " + ChildProcess.HEAP) +
                "; choose an earlier tick, or use ./muster replay instance");
        }
        return ChildProcess.orThrow(reply);
    }

    /** Runs the child, until its input or its parent ends. */
    public static void main(final String[] arguments) throws IOException
    {
        final AtomicReference<InstanceQueries> queries = new AtomicReference<>();
        ChildProcess.serve(ChildQuery.class, (query) -> answer(query, queries.updateAndGet((it) -> it != null ? it :
            new InstanceQueries(paths(query.captures), ReplayTypes.ofJars(List.of(), paths(query.jars))))));
    }

    private static ObjectNode answer(final ChildQuery query, final InstanceQueries queries)
    {
        try
        {
            return query.isForMoves ? queries.moves(query.parameters) : queries.state(query.parameters);
        }
        catch (final RuntimeException ex)
        {
            throw ex instanceof CodedException ? ex :
                ErrorCode.JOURNAL_INCOMPLETE.exception("the capture or the state cannot be read at this tick: " + ex);
        }
    }

    private static List<Path> paths(final List<String> names)
    {
        return names.stream().map(Path::of).toList();
    }
}
