package io.muster.replay.instance;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.local.JvmCommandLine;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Runs {@link InstanceQueries} in a child process. A replay calls a game, which may hang, exit or fill the heap exactly
 * as it did live, and the caller must survive that. The child starts with the first query, and ends when it is idle.
 * Queries and replies are lines of JSON. Any thread may call; queries wait for each other.
 */
public final class InstanceProcess
{
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final long REPLY_S_MAX = 25;
    private static final long IDLE_S_MAX = 300;
    private static final String HEAP = "-Xmx512m";

    private final List<Path> jars;
    private Process child;
    private BufferedReader replies;
    /** The captures and the versions of the jars with which the child has started. */
    private String setup;
    private CompletableFuture<Void> idleTimer = new CompletableFuture<>();

    private record ChildQuery(boolean isForMoves, List<String> captures, List<String> jars,
        Map<String, String> parameters)
    {
    }

    /** @param jars with the games that are not on the class path. */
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
            start();
            setup = needed;
        }

        final CompletableFuture<Void> replyTimer = killAfter(REPLY_S_MAX);
        final JsonNode reply = exchange(query);
        final boolean isLate = !replyTimer.complete(null);
        idleTimer = killAfter(reply == null ? 0 : IDLE_S_MAX);
        if (reply == null)
        {
            setup = null;
            throw ErrorCode.GAME_FATAL.exception((isLate ? "the replay has not ended within " + REPLY_S_MAX + " s" :
                "the game has ended the process of the replay, or needs more memory than " + HEAP) +
                "; choose an earlier tick, or use ./muster replay instance");
        }
        if (reply.has("error"))
        {
            throw ErrorCode.valueOf(reply.get("error").asText()).exception(reply.get("detail").asText());
        }
        return (ObjectNode)reply;
    }

    private void start()
    {
        if (child != null)
        {
            child.destroyForcibly();
        }
        try
        {
            child = new ProcessBuilder(JvmCommandLine.command(InstanceProcess.class,
                JvmCommandLine.quickStart("-Xms16m", HEAP, "-XX:+ExitOnOutOfMemoryError")))
                .redirectError(ProcessBuilder.Redirect.INHERIT).start();
            replies = child.inputReader(StandardCharsets.UTF_8);
        }
        catch (final IOException ex)
        {
            throw ErrorCode.NOT_UP.exception("cannot start the process of the replay: " + ex.getMessage(), ex);
        }
    }

    /** Returns a timer that kills the present child, unless the timer is completed before. */
    private CompletableFuture<Void> killAfter(final long seconds)
    {
        final Process present = child;
        final CompletableFuture<Void> timer = new CompletableFuture<Void>().orTimeout(seconds, TimeUnit.SECONDS);
        timer.exceptionally((timeout) ->
        {
            present.destroyForcibly();
            return null;
        });
        return timer;
    }

    /** Returns null if the child has ended. Lines that are no objects are messages of its JVM. */
    private JsonNode exchange(final ChildQuery query)
    {
        try
        {
            child.outputWriter(StandardCharsets.UTF_8).append(JSON.writeValueAsString(query)).append('\n').flush();
            String line = replies.readLine();
            while (line != null && !line.startsWith("{"))
            {
                line = replies.readLine();
            }
            return line == null ? null : JSON.readTree(line);
        }
        catch (final IOException ended)
        {
            return null;
        }
    }

    /** Runs the child, until its input or its parent ends. */
    public static void main(final String[] arguments) throws IOException
    {
        final PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        final BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        // The game has already printed its lines live.
        System.setOut(new PrintStream(OutputStream.nullOutputStream()));
        ProcessHandle.current().parent().ifPresent((parent) -> parent.onExit().thenRun(() -> System.exit(0)));

        InstanceQueries queries = null;
        for (String line = in.readLine(); line != null; line = in.readLine())
        {
            final ChildQuery query = JSON.readValue(line, ChildQuery.class);
            try
            {
                queries = queries != null ? queries :
                    new InstanceQueries(paths(query.captures).toList(), InstanceReplay.typesWith(paths(query.jars)));
                out.println(query.isForMoves ? queries.moves(query.parameters) : queries.state(query.parameters));
            }
            catch (final CodedException ex)
            {
                out.println(JSON.createObjectNode().put("error", ex.error().name()).put("detail", detailOf(ex)));
            }
            catch (final RuntimeException ex)
            {
                out.println(JSON.createObjectNode().put("error", ErrorCode.JOURNAL_INCOMPLETE.name())
                    .put("detail", "the capture or the state cannot be read at this tick: " + ex));
            }
        }
        System.exit(0);
    }

    private static Stream<Path> paths(final List<String> names)
    {
        return names.stream().map(Path::of);
    }

    /** Returns the message of an exception without its code. */
    static String detailOf(final CodedException ex)
    {
        return ex.getMessage().substring(ex.error().code().length() + 1);
    }
}
