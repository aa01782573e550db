package io.muster.node;

import io.muster.node.error.CodedException;
import io.muster.node.machine.Preflight;

/** Finds free ports for tests that run in parallel on one machine. */
public final class TestPorts
{
    private static final String HOST = "127.0.0.1";
    private static final int BLOCK = 10;

    private TestPorts()
    {
    }

    /** Returns the first of ten consecutive UDP ports that are free now. */
    public static int freeBlock()
    {
        for (int attempt = 0; attempt < 100; attempt++)
        {
            final int first = Math.min(65_000, Preflight.resolveUdpPort(HOST, 0));
            if (isFree(first))
            {
                return first;
            }
        }
        throw new IllegalStateException("no ten consecutive free ports found");
    }

    private static boolean isFree(final int first)
    {
        try
        {
            for (int port = first; port < first + BLOCK; port++)
            {
                Preflight.checkUdpPort(HOST, port);
            }
            return true;
        }
        catch (final CodedException ex)
        {
            return false;
        }
    }
}
