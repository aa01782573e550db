package io.muster.failover.fault.environment;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Runs tools of the operating system, and waits for their end. */
public final class SystemTool
{
    private SystemTool()
    {
    }

    /**
     * Runs a tool.
     *
     * @return its output, with errors.
     * @throws SystemToolException if it failed or does not exist.
     */
    public static String run(final String... command)
    {
        return run(List.of(command));
    }

    /** Runs a tool. */
    public static String run(final List<String> command)
    {
        return run("", command);
    }

    /** Runs a tool with a text as its input. */
    public static String runWithInput(final String text, final String... command)
    {
        return run(text, List.of(command));
    }

    private static String run(final String text, final List<String> command)
    {
        try
        {
            final Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
            try (OutputStream in = process.getOutputStream())
            {
                in.write(text.getBytes(StandardCharsets.UTF_8));
            }
            final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            final int status = process.waitFor();
            if (status != 0)
            {
                throw new SystemToolException(
                    String.join(" ", command) + " exited with status " + status + ": " + output.strip());
            }
            return output;
        }
        catch (final IOException ex)
        {
            throw new SystemToolException(command.get(0) + " cannot be run: " + ex.getMessage());
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            throw new SystemToolException(command.get(0) + " was interrupted");
        }
    }

    /** Runs a tool, and returns true if it succeeded. */
    public static boolean succeeds(final String... command)
    {
        try
        {
            run(command);
            return true;
        }
        catch (final SystemToolException ex)
        {
            return false;
        }
    }
}
