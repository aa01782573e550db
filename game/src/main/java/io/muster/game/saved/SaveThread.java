package io.muster.game.saved;

import io.muster.game.jar.GameJar;
import io.muster.game.spool.DiskThread;
import io.muster.game.spool.SpoolDirectory;
import io.muster.game.version.LoadedVersion;
import io.muster.game.version.VersionLibrary;
import io.muster.node.disk.StopReport;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.status.Counters;
import io.muster.node.time.RunClock;
import org.agrona.ErrorHandler;

import java.nio.file.Path;
import java.util.Set;
import java.util.function.Consumer;

/** Runs the {@link SaveAgent} of a node, and loads the jars of its saved games. */
public final class SaveThread implements AutoCloseable
{
    private static final int SEGMENT_BYTES = 4 << 20;

    private final DiskThread thread = new DiskThread();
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
        thread.start(new SaveAgent(channel, disk, jars, SEGMENT_BYTES, RunClock.INSTANCE, counters),
            wakeOthers, onFailure);
    }

    /**
     * Adds the versions that saved games need. The games of a missing or damaged jar are reported later, and deleted.
     *
     * @throws CodedException GAME_JAR_UNUSABLE if a jar needs another game API, with which its games could resume.
     */
    public void loadVersions(final VersionLibrary library)
    {
        for (final long checksum : channel.recovered().stream().mapToLong((game) -> game.version).distinct().toArray())
        {
            final Path jar = jars.fileOf(checksum);
            try
            {
                if (checksum != 0 && library.forCopy("", checksum) == null)
                {
                    library.add(LoadedVersion.of(GameJar.load(jar, jar.toString())));
                }
            }
            catch (final CodedException ex)
            {
                if (ex.getCause() instanceof IncompatibleClassChangeError)
                {
                    throw ErrorCode.GAME_JAR_UNUSABLE.exception("saved games cannot resume, and are kept. Let them " +
                        "end on the release that saved them, or delete their jar to give them up: " +
                        ex.getMessage().substring(ex.error().code().length() + 1), ex);
                }
                channel.log(ex.getMessage());
            }
        }
    }

    /**
     * Keeps the sentences from now on for the command that stops the node.
     *
     * @param unsaved the number of instances if the node cannot save games, else 0.
     */
    public void onStop(final long unsaved)
    {
        report.begin();
        if (unsaved > 0)
        {
            report.add("games that end unless a standby takes over, since this node saves none: " + unsaved);
        }
    }

    /** Returns when the last changes are on the disk. */
    @Override
    public void close()
    {
        thread.close();
        disk.close();
        report.write();
    }
}
