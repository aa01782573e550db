package io.muster.master.cluster;

import io.muster.node.Await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One replica in a process of its own, which can be killed, suspended and restarted. */
public final class MasterProcess implements AutoCloseable
{
    private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final AtomicInteger TWINS = new AtomicInteger();

    private final Path log;
    private final int statusPort;
    private final List<String> arguments = new ArrayList<>();
    private Path build;
    private Process process;

    public MasterProcess(final int memberId, final int basePort, final Path dir, final Map<String, String> settings)
    {
        log = dir.resolve("master-" + memberId + ".log");
        statusPort = basePort + 7;
        arguments.add("--leashed");
        set("master.memberId", Integer.toString(memberId));
        set("master.dir", dir.resolve("master-" + memberId).toString());
        settings.forEach(this::set);
    }

    /** Creates another process with the same settings. */
    private MasterProcess(final MasterProcess original)
    {
        log = original.log.resolveSibling("twin-" + TWINS.incrementAndGet() + ".log");
        statusPort = original.statusPort;
        arguments.addAll(original.arguments);
    }

    public MasterProcess duplicate()
    {
        return new MasterProcess(this);
    }

    public void set(final String name, final String value)
    {
        arguments.add("--set");
        arguments.add(name + "=" + value);
    }

    /** Puts the classes of another build before those of this one; null: only this build. */
    public void useBuild(final Path classes)
    {
        build = classes;
    }

    public MasterProcess start()
    {
        final List<String> command = MasterJvm.command(build);
        command.addAll(arguments);
        try
        {
            process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
            return this;
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Sends SIGKILL. */
    public void kill()
    {
        process.destroyForcibly();
        awaitEnd();
    }

    /** Sends SIGTERM. @return the exit status. */
    public int stop()
    {
        process.destroy();
        return awaitEnd();
    }

    /** Sends SIGSTOP. */
    public void suspend()
    {
        signal("STOP");
    }

    /** Sends SIGCONT. */
    public void resume()
    {
        signal("CONT");
    }

    private void signal(final String name)
    {
        try
        {
            new ProcessBuilder("kill", "-" + name, Long.toString(process.pid())).start().waitFor();
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        catch (final InterruptedException ex)
        {
            throw new AssertionError(ex);
        }
    }

    public long pid()
    {
        return process.pid();
    }

    public boolean isAlive()
    {
        return process != null && process.isAlive();
    }

    public int awaitEnd()
    {
        Await.until(30, () -> "the end of the process; its output: " + output(), () -> !process.isAlive());
        return process.exitValue();
    }

    /** Returns the output of the process. */
    public String output()
    {
        try
        {
            return Files.readString(log);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Returns a counter of its status page, or a default if the page is unavailable. */
    public long status(final String name, final long otherwise)
    {
        return valueOf(name, page("/status"), otherwise);
    }

    /** Returns an applied position and the digest there; empty if the status page is unavailable. */
    public String digest()
    {
        final String page = page("/status");
        final long position = valueOf("digest_position", page, 0);
        return position == 0 ? "" : position + " " + valueOf("digest", page, 0);
    }

    private static long valueOf(final String name, final String page, final long otherwise)
    {
        final Matcher matcher = Pattern.compile("\"" + name + "\"\\s*:\\s*\"?(-?\\d+)").matcher(page);
        return matcher.find() ? Long.parseLong(matcher.group(1)) : otherwise;
    }

    /** Returns the body of a page, such as {@code /readyz}; empty without a reply. */
    public String page(final String path)
    {
        try
        {
            final HttpRequest request = HttpRequest.newBuilder(
                URI.create("http://127.0.0.1:" + statusPort + path)).timeout(Duration.ofSeconds(10)).build();
            return HTTP.send(request, HttpResponse.BodyHandlers.ofString()).body();
        }
        catch (final IOException ex)
        {
            return "";
        }
        catch (final InterruptedException ex)
        {
            throw new AssertionError(ex);
        }
    }

    @Override
    public void close()
    {
        if (process != null)
        {
            process.destroyForcibly();
        }
    }
}
