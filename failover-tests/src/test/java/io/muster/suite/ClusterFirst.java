package io.muster.suite;

import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.stream.Stream;

/**
 * Lowers the priority of the test process that runs beside the shared cluster. The tests of that cluster take longest
 * and often wait, so the others should use only the processor time that they leave.
 */
public final class ClusterFirst implements TestExecutionListener
{
    /** The long tests have lanes with their own priorities. */
    private static boolean isDecided = System.getProperty("broad") != null;

    @Override
    public void executionStarted(final TestIdentifier test)
    {
        if (!isDecided && test.getSource().orElse(null) instanceof ClassSource source)
        {
            isDecided = true;
            // On Linux each thread has its own priority.
            final String[] threads = new File("/proc/self/task").list();
            if (threads != null && source.getJavaClass() != SharedClusterTest.class)
            {
                lower(threads);
            }
        }
    }

    private static void lower(final String[] threads)
    {
        try
        {
            new ProcessBuilder(Stream.concat(Stream.of("renice", "10", "-p"), Stream.of(threads)).toList())
                .redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }
}
