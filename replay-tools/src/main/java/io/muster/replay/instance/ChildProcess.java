package io.muster.replay.instance;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.node.disk.ScratchDirectory;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.time.RunTimeout;
import io.muster.operations.local.JvmCommandLine;
import org.agrona.IoUtil;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A process that calls games, which may hang, exit or fill the heap. Queries and replies are lines of JSON. It has a
 * temporary directory of its own, since a killed process does not delete its copies of jars.
 */
final class ChildProcess
{
    static final ObjectMapper JSON = new ObjectMapper();
    static final String HEAP = "-Xmx512m";

    private final Process process;
    private final BufferedReader replies;

    /** @throws CodedException NOT_UP. */
    ChildProcess(final Class<?> mainClass, final String... flags)
    {
        try
        {
            final Path temporary = Files.createTempDirectory(ScratchDirectory.ofThisProcess(), "muster-replay-");
            // The disk of the data may not be allowed to execute a native library.
            final String library =
                "-DZstdTempFolder=" + System.getProperty("ZstdTempFolder", ScratchDirectory.ofSystem().toString());
            process = new ProcessBuilder(JvmCommandLine.command(mainClass, JvmCommandLine.quickStart(Stream.concat(
                Stream.of("-Xms16m", HEAP, "-Djava.io.tmpdir=" + temporary, library), Stream.of(flags))
                .toArray(String[]::new)))).redirectError(ProcessBuilder.Redirect.INHERIT).start();
            process.onExit().thenRun(() -> IoUtil.delete(temporary.toFile(), true));
            replies = process.inputReader(StandardCharsets.UTF_8);
        }
        catch (final IOException ex)
        {
            throw ErrorCode.NOT_UP.exception("cannot start the process of the replay: " + ex.getMessage(), ex);
        }
    }

    boolean isAlive()
    {
        return process.isAlive();
    }

    void kill()
    {
        process.destroyForcibly();
    }

    /** Returns a timer that kills the process, unless the timer is completed before. */
    CompletableFuture<Void> killAfter(final long seconds)
    {
        final CompletableFuture<Void> timer =
            RunTimeout.failAfter(new CompletableFuture<>(), seconds, TimeUnit.SECONDS);
        timer.exceptionally((timeout) ->
        {
            kill();
            return null;
        });
        return timer;
    }

    /** Returns null if the process has ended. Lines that are no objects are messages of its JVM. */
    ObjectNode exchange(final Object query)
    {
        try
        {
            process.outputWriter(StandardCharsets.UTF_8).append(JSON.writeValueAsString(query)).append('\n').flush();
            String line = replies.readLine();
            while (line != null && !line.startsWith("{"))
            {
                line = replies.readLine();
            }
            return line == null ? null : (ObjectNode)JSON.readTree(line);
        }
        catch (final IOException ended)
        {
            return null;
        }
    }

    /** Returns a reply. @throws CodedException if the child has thrown one instead. */
    static ObjectNode orThrow(final ObjectNode reply)
    {
        if (reply.has("error"))
        {
            throw ErrorCode.valueOf(reply.get("error").asText()).exception(reply.get("detail").asText());
        }
        return reply;
    }

    /** Answers queries in the child, until its input or its parent ends. */
    static <Q> void serve(final Class<Q> queryType, final Function<Q, ObjectNode> answer) throws IOException
    {
        final PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        final BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        // The game has already printed its lines live.
        System.setOut(new PrintStream(OutputStream.nullOutputStream()));
        new File(System.getProperty("java.io.tmpdir")).deleteOnExit();
        ProcessHandle.current().parent().ifPresent((parent) -> parent.onExit().thenRun(() -> System.exit(0)));

        for (String line = in.readLine(); line != null; line = in.readLine())
        {
            try
            {
                out.println(answer.apply(JSON.readValue(line, queryType)));
            }
            catch (final CodedException ex)
            {
                out.println(JSON.createObjectNode().put("error", ex.error().name()).put("detail", detailOf(ex)));
            }
        }
        System.exit(0);
    }

    /** Returns the message of an exception without its code. */
    static String detailOf(final CodedException ex)
    {
        return ex.getMessage().substring(ex.error().code().length() + 1);
    }
}
