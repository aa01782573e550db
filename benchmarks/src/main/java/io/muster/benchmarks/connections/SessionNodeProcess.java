package io.muster.benchmarks.connections;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.operations.local.JvmCommandLine;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A session node in its own JVM, which has as much memory as fits into a machine or container of 1 GiB. */
final class SessionNodeProcess implements AutoCloseable
{
    /** Memory of the machine or container. */
    static final long MACHINE_BYTES = 1L << 30;

    /** Netty's buffers are allocated by the JVM, which counts them, and no soft references change the result. */
    private static final List<String> JVM_FLAGS = List.of(
        "-Xms640m",
        "-Xmx640m",
        "-XX:MaxDirectMemorySize=160m",
        "-Dio.netty.maxDirectMemory=0",
        "-XX:SoftRefLRUPolicyMSPerMB=0",
        "-XX:+UseSerialGC",
        "-XX:+ExitOnOutOfMemoryError",
        "-Djava.net.preferIPv4Stack=true");
    private static final Pattern TCP_PORT = Pattern.compile("tcpPort=(\\d+)");
    private static final int STOP_SECONDS = 10;

    private final Process process;
    private final BufferedReader output;
    private final Writer input;
    private final int tcpPort;

    /**
     * Starts the node, and waits until it accepts connections.
     *
     * @throws CodedException NODE_FAILED.
     */
    SessionNodeProcess(final Map<String, String> settings)
    {
        final List<String> command = JvmCommandLine.command(MeasuredSessionNode.class, JVM_FLAGS);
        settings.forEach((name, value) -> command.add(name + "=" + value));
        try
        {
            process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        }
        catch (final IOException ex)
        {
            throw ErrorCode.NODE_FAILED.exception("cannot start a session node: " + ex.getMessage());
        }
        output = process.inputReader();
        input = process.outputWriter();
        final Matcher port = TCP_PORT.matcher(readLine());
        if (!port.find())
        {
            process.destroyForcibly();
            throw ErrorCode.NODE_FAILED.exception("the session node has not reported its port");
        }
        tcpPort = Integer.parseInt(port.group(1));
    }

    int tcpPort()
    {
        return tcpPort;
    }

    /** @throws CodedException NODE_FAILED when the process has ended. */
    void requireAlive()
    {
        if (!process.isAlive())
        {
            throw ErrorCode.NODE_FAILED.exception("the session node ended with status " + process.exitValue());
        }
    }

    /** Collects the garbage of the node, and measures its memory. Blocks for a moment. */
    NodeMemory measure()
    {
        try
        {
            input.write('\n');
            input.flush();
        }
        catch (final IOException ex)
        {
            throw ErrorCode.NODE_FAILED.exception("the session node has closed its input: " + ex.getMessage());
        }
        return NodeMemory.parse(readLine());
    }

    private String readLine()
    {
        try
        {
            final String line = output.readLine();
            if (line != null)
            {
                return line;
            }
        }
        catch (final IOException ignored)
        {
            // Treated as the end of its output.
        }
        throw ErrorCode.NODE_FAILED.exception("the session node has ended");
    }

    @Override
    public void close() throws IOException
    {
        input.close();
        try
        {
            if (!process.waitFor(STOP_SECONDS, TimeUnit.SECONDS))
            {
                process.destroyForcibly();
            }
        }
        catch (final InterruptedException ex)
        {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }
}
