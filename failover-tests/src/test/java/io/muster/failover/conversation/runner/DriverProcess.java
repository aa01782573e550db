package io.muster.failover.conversation.runner;

import java.io.BufferedReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

import static java.nio.charset.StandardCharsets.UTF_8;

/** The driver of an SDK, which replies to each command with some lines and {@code done}. */
final class DriverProcess implements AutoCloseable
{
    private static final int LINES_MAX = 10_000;

    /** An empty element is the end of the output. */
    private final BlockingQueue<Optional<String>> lines = new LinkedBlockingQueue<>(LINES_MAX);
    private final Thread reader = new Thread(this::read, "driver-output");
    private final Process process;
    private final int timeoutS;

    DriverProcess(final List<String> command, final int timeoutS) throws IOException
    {
        this.timeoutS = timeoutS;
        process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        reader.setDaemon(true);
        reader.start();
    }

    private void read()
    {
        try (BufferedReader output = process.inputReader(UTF_8))
        {
            for (String line = output.readLine(); line != null; line = output.readLine())
            {
                lines.put(Optional.of(line.replace("\uFEFF", "").strip()));
            }
            lines.put(Optional.empty());
        }
        catch (final IOException | InterruptedException ex)
        {
            lines.offer(Optional.empty());
        }
    }

    /** @throws IllegalStateException if the driver has ended or hangs. */
    List<String> execute(final String command)
    {
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(timeoutS);
        final List<String> reply = new ArrayList<>();
        try
        {
            process.outputWriter(UTF_8).append(command).append('\n').flush();
            while (reply.size() < LINES_MAX)
            {
                final Optional<String> line = lines.poll(deadlineNs - System.nanoTime(), TimeUnit.NANOSECONDS);
                if (line == null)
                {
                    throw new IllegalStateException("the driver has not written 'done' within " + timeoutS +
                        " s of '" + command + "': it hangs, or does not flush its output");
                }
                if (line.orElseThrow(IOException::new).equals("done"))
                {
                    return reply;
                }
                reply.add(line.get());
            }
            throw new IllegalStateException("the driver writes without end after '" + command + "': " + reply.get(0));
        }
        catch (final IOException ex)
        {
            final String end = process.onExit().thenApply((it) -> "ended with the status " + it.exitValue())
                .completeOnTimeout("closed its input or output", timeoutS, TimeUnit.SECONDS).join();
            throw new IllegalStateException("the driver has " + end + " at '" + command + "'", ex);
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", ex);
        }
    }

    @Override
    public void close()
    {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
        reader.interrupt();
    }
}
