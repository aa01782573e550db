package io.muster.console.command;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

/**
 * A subcommand of {@code ./muster}: a class with picocli's annotations that returns the exit status. A module lists its
 * commands as {@link ListedCommand} describes. The console adds the layout of the help page,
 * {@code --help} and {@code --version}.
 */
public interface MusterCommand extends Callable<Integer>
{
    /**
     * Returns the flags of a separate JVM for this command, or empty to run it in the console's process. A command uses
     * its own JVM when it needs more memory or speed than the console's, which is tuned for a fast start.
     */
    default Optional<List<String>> ownJvm()
    {
        return Optional.empty();
    }

    @Override
    Integer call();
}
