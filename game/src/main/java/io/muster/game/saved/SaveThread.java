package io.muster.game.saved;

import io.muster.game.GameType;
import io.muster.game.jar.GameJar;
import io.muster.game.spool.DiskThread;
import io.muster.game.spool.SpoolDirectory;
import io.muster.node.disk.StopReport;
import io.muster.node.error.CodedException;
import io.muster.node.status.Counters;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.SystemNanoClock;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

/** Runs the {@link SaveAgent} of a node, and loads the jars of its saved games. */
public final class SaveThread implements AutoCloseable
{
    private static final int SEGMENT_BYTES = 4 << 20;

    private final DiskThread thread = new DiskThread();
    private final List<GameJar> loaded = new ArrayList<>();
    private final SaveChannel channel;
    private final SpoolDirectory disk;
    private final SavedJars jars;
    private final StopReport report;

    /** @param log receives sentences for an operator. */
    public SaveThread(final Path spoolDir, final Set<String> durableTypes, final Consumer<String> log)
    {
        report = new StopReport(spoolDir);
        channel = new SaveChannel(thread::wake, log.andThen(report::add), durableTypes);
        jars = new SavedJars(spoolDir.resolve("saved").toAbsolutePath());
        disk = new SpoolDirectory(jars.directory());
    }

    public SaveChannel channel()
    {
        return channel;
    }

    /**
     * Reads the saved games, and starts the thread.
     *
     * @param wakeOthers ends the sleep of the game agent and the workers.
     */
    public void start(final Counters counters, final Runnable wakeOthers, final ErrorHandler onFailure)
    {
        thread.start(new SaveAgent(channel, disk, jars, SEGMENT_BYTES, SystemNanoClock.INSTANCE, counters),
            wakeOthers, onFailure);
    }

    /** Returns the game types of the jars that saved games need. @param isInstalled true for a version to skip. */
    public List<GameType> loadVersions(final LongPredicate isInstalled)
    {
        channel.recovered().stream().mapToLong((game) -> game.version).distinct()
            .filter((version) -> version != 0 && !isInstalled.test(version)).forEach(this::load);
        return loaded.stream().flatMap((jar) -> jar.versions().stream()).toList();
    }

    /** The games of a jar that cannot be loaded are reported when they fail to resume. */
    private void load(final long version)
    {
        try
        {
            loaded.add(new GameJar(jars.fileOf(version)));
        }
        catch (final CodedException ex)
        {
            channel.log(ex.getMessage());
        }
    }

    /** Keeps the sentences from now on for the command that stops the node. */
    public void onStop()
    {
        report.begin();
    }

    /** Returns when the last changes are on the disk. */
    @Override
    public void close()
    {
        thread.close();
        disk.close();
        report.write();
        loaded.forEach(GameJar::deleteCopies);
    }
}
