package io.muster.master.cluster;

import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A build of the master with a defect: it sends nodes another lease than the one in force. The state of a replica with
 * this build therefore diverges from the others.
 */
final class DivergentBuild
{
    private static final String CLASS = "io/muster/master/engine/event/NodeEvents.java";

    private DivergentBuild()
    {
    }

    /**
     * Compiles the build with the defect.
     *
     * @param folder  for the source and its classes.
     * @param errorMs error of the lease. Builds with different errors also disagree with each other.
     * @return the classes to put before the class path of a replica.
     */
    static Path compile(final Path folder, final long errorMs)
    {
        try
        {
            final Path classes = Files.createDirectories(folder.resolve("defect-" + errorMs));
            final Path source = classes.resolve("NodeEvents.java");
            final String right = Files.readString(Path.of("src/main/java").resolve(CLASS));
            final String wrong = right.replace(".leaseMs(settings", ".leaseMs(" + errorMs + " + settings");
            if (wrong.equals(right))
            {
                throw new IllegalStateException(CLASS + " does not contain the text to replace");
            }
            Files.writeString(source, wrong);
            final JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
            if (compiler.run(null, null, null, "-proc:none", "-d", classes.toString(),
                "-cp", System.getProperty("java.class.path"), source.toString()) != 0)
            {
                throw new IllegalStateException("the changed source does not compile");
            }
            return classes;
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }
}
