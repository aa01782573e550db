package io.muster.failover.fault.environment;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A network emulator that joins the nodes instead of a bridge: it loses, delays, reorders and duplicates packets. The
 * kernel may have no netem. Its decisions follow from a seed; the order of packets is real.
 */
public final class NetworkEmulator implements AutoCloseable
{
    private final long seed = System.nanoTime();
    private final Path script;
    private final Process process;
    private final Writer in;
    private final BufferedReader out;

    /** @param nodes addresses by name of the network namespace. */
    NetworkEmulator(final Map<String, String> nodes)
    {
        try
        {
            script = Files.createTempFile("muster-emulator-", ".py");
            try (InputStream stream = NetworkEmulator.class.getResourceAsStream("emulator.py"))
            {
                Files.copy(stream, script, StandardCopyOption.REPLACE_EXISTING);
            }
            final List<String> command = new ArrayList<>(
                List.of("python3", script.toString(), String.valueOf(seed), NetworkNamespaces.ownAddress()));
            nodes.forEach((name, address) -> command.add(name + "=" + address));
            process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
            in = process.outputWriter(StandardCharsets.UTF_8);
            out = new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
            if (!"ready".equals(out.readLine()))
            {
                throw new SystemToolException("the network emulator did not start");
            }
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Sets the conditions between nodes, such as {@code loss=0.02 delay=2 jitter=3 duplicate=0.01}. */
    public void set(final String conditions)
    {
        send("set " + conditions);
    }

    /**
     * Limits the conditions to the link between one far node and all others. The players of this process are beside
     * the far node.
     *
     * @param playerPort the port for players at the other side of the link.
     */
    public void separate(final String farAddress, final int playerPort)
    {
        send("far " + farAddress + " " + playerPort);
    }

    /** Restores perfect conditions. */
    public void clear()
    {
        send("clear");
    }

    /** Counts of packets so far: carried, lost, duplicated, delayed, late, too long. */
    public long[] counts()
    {
        send("count");
        try
        {
            return List.of(out.readLine().split(" ")).stream().mapToLong(Long::parseLong).toArray();
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    public long seed()
    {
        return seed;
    }

    private void send(final String line)
    {
        try
        {
            in.write(line + "\n");
            in.flush();
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    @Override
    public void close()
    {
        process.destroy();
        SystemTool.succeeds("rm", "-f", script.toString());
    }
}
