package io.muster.game.saved;

import io.muster.game.spool.DiskAgent;
import io.muster.game.spool.Spool;
import io.muster.game.spool.SpoolDisk;
import io.muster.game.spool.SpoolEntry;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.status.Counters;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.status.AtomicCounter;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * The duty cycle of the saving thread. All instances share one log, so the parts that arrive during one sync share the
 * next sync. The log is created with the first saved game.
 * <p>
 * The log is a {@link Spool} of its own. The owner of an entry is the instance, and its store id is the version of the
 * game. The owner 0 has the {@link SavedLink}.
 */
public final class SaveAgent implements DiskAgent
{
    private static final long LINK_OWNER = 0;
    private static final int TASKS_MAX = 4_096;
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(500);

    /** The entries of each instance, oldest first. */
    private final Map<Long, Deque<SpoolEntry>> games = new LinkedHashMap<>();
    private final List<Runnable> afterSync = new ArrayList<>();
    private final SaveChannel channel;
    private final SpoolDisk disk;
    private final SavedJars jars;
    private final int segmentBytes;
    private final NanoClock clock;
    private final AtomicCounter saved;
    private final AtomicCounter syncs;
    private final AtomicCounter failing;
    private SavedLink link = SavedLink.NONE;
    /** These two are null until the log is open. */
    private Spool log;
    private SpoolEntry linkEntry;
    private boolean isSyncDue;
    private long retryNs;

    /**
     * Reads the saved games of an earlier process into the channel.
     *
     * @throws CodedException if they cannot be read. Then nothing has changed.
     */
    public SaveAgent(
        final SaveChannel channel, final SpoolDisk disk, final SavedJars jars, final int segmentBytes,
        final NanoClock clock, final Counters counters)
    {
        this.channel = channel;
        this.disk = disk;
        this.jars = jars;
        this.segmentBytes = segmentBytes;
        this.clock = clock;
        saved = counters.counter("saved_games", "instances that are on the disk of the node");
        syncs = counters.counter("saved_syncs_total", "syncs of the log of saved games");
        failing = counters.counter("saved_disk_failing", "1 while saved games cannot be written");
        try
        {
            if (disk.exists())
            {
                recover();
            }
        }
        catch (final IOException ex)
        {
            throw ErrorCode.SAVES_UNWRITABLE.exception("the saved games cannot be opened: " + ex, ex);
        }
        channel.isServed = true;
    }

    /** A crash may have left replaced parts, and the later parts of a removed game. */
    private void recover() throws IOException
    {
        final List<SpoolEntry> entries = new ArrayList<>();
        final Map<Long, SavedGame> recovered = new LinkedHashMap<>();
        log = new Spool(disk, segmentBytes, entries);
        for (final SpoolEntry entry : entries)
        {
            if (entry.owner() == LINK_OWNER)
            {
                replaceLinkEntry(entry);
                link = SavedLink.decode(log.read(entry));
                continue;
            }
            final SavedPart part = SavedPart.decode(entry.owner(), entry.storeId(), log.read(entry));
            if (part.isSeed())
            {
                recovered.put(part.instanceId(), new SavedGame(part));
            }
            if (add(part, entry))
            {
                recovered.get(part.instanceId()).add(part);
            }
        }
        channel.link = link;
        channel.recovered.addAll(recovered.values());
    }

    @Override
    public boolean hasTask()
    {
        return !channel.tasks.isEmpty() && !channel.isFailing;
    }

    @Override
    public long timerNs()
    {
        return channel.isFailing ? RETRY_NS : Long.MAX_VALUE;
    }

    @Override
    public int doWork()
    {
        if (channel.isFailing && clock.nanoTime() - retryNs < 0)
        {
            return 0;
        }
        try
        {
            final int work = runTasks() + sync();
            setFailing(false);
            return work;
        }
        catch (final IOException | CodedException ex)
        {
            if (!channel.isFailing)
            {
                channel.log(ErrorCode.SAVES_UNWRITABLE.code() + " games cannot be saved, so durable games pause; " +
                    "check game.spoolDir and its disk: " + ex);
            }
            setFailing(true);
            retryNs = clock.nanoTime() + RETRY_NS;
            return 1;
        }
    }

    private int runTasks() throws IOException
    {
        int count = 0;
        for (; count < TASKS_MAX && !channel.tasks.isEmpty(); count++)
        {
            channel.tasks.element().runOn(this);
            channel.tasks.remove();
        }
        return count;
    }

    private int sync() throws IOException
    {
        isSyncDue |= log != null && log.reclaim(channel.isFailing);
        final int work = (isSyncDue ? 1 : 0) + afterSync.size();
        if (isSyncDue)
        {
            log.sync();
            syncs.incrementRelease();
            isSyncDue = false;
        }
        afterSync.forEach(Runnable::run);
        afterSync.clear();
        return work;
    }

    private void setFailing(final boolean isFailing)
    {
        if (channel.isFailing && !isFailing)
        {
            channel.log("games can be saved again");
        }
        channel.isFailing = isFailing;
        failing.setRelease(isFailing ? 1 : 0);
    }

    void save(final SavedPart part, final Path jar, final Runnable onSynced) throws IOException
    {
        open();
        if (part.isSeed() && jar != null && jars.keep(part.version(), jar))
        {
            afterSync.add(this::pruneJars);
        }
        add(part, log.append(part.instanceId(), part.version(), 0, false, part.encode()));
        afterSync.add(() -> channel.unsyncedBytes.addAndGet(-part.steps().length));
        afterSync.add(onSynced);
        isSyncDue = true;
    }

    /** Returns false for a part without a seed. The parts before a seed are needed until that seed is synced. */
    private boolean add(final SavedPart part, final SpoolEntry entry)
    {
        if (!part.isSeed() && !games.containsKey(part.instanceId()))
        {
            log.remove(entry);
            return false;
        }
        final Deque<SpoolEntry> entries = games.computeIfAbsent(part.instanceId(), (id) -> new ArrayDeque<>());
        entries.add(entry);
        if (part.isSeed())
        {
            afterSync.add(() -> removeBefore(entry, entries));
        }
        publish();
        return true;
    }

    /** Removes the oldest entries first, so that a crash never leaves a seed without its later parts. */
    private void removeBefore(final SpoolEntry kept, final Deque<SpoolEntry> entries)
    {
        while (!entries.isEmpty() && entries.element() != kept)
        {
            log.remove(entries.remove());
        }
    }

    void remove(final long instanceId, final Runnable onSynced)
    {
        if (games.containsKey(instanceId))
        {
            removeBefore(null, games.remove(instanceId));
            isSyncDue = true;
            publish();
        }
        afterSync.add(onSynced);
    }

    void setLink(final SavedLink newLink, final Runnable onSynced)
    {
        link = newLink;
        if (log != null)
        {
            appendLink();
        }
        afterSync.add(onSynced);
    }

    private void open() throws IOException
    {
        if (log == null)
        {
            log = new Spool(disk, segmentBytes, new ArrayList<>());
            appendLink();
        }
    }

    private void appendLink()
    {
        final SpoolEntry entry = log.append(LINK_OWNER, 0, 0, false, link.encode());
        afterSync.add(() -> replaceLinkEntry(entry));
        isSyncDue = true;
    }

    private void replaceLinkEntry(final SpoolEntry entry)
    {
        if (linkEntry != null)
        {
            log.remove(linkEntry);
        }
        linkEntry = entry;
    }

    private void pruneJars()
    {
        try
        {
            jars.retain(games.values().stream().map((it) -> it.getLast().storeId()).collect(Collectors.toSet()));
        }
        catch (final IOException ex)
        {
            channel.log("the jars that no saved game needs cannot be deleted: " + ex);
        }
    }

    private void publish()
    {
        channel.games = games.size();
        saved.setRelease(games.size());
    }

    @Override
    public void onClose()
    {
        retryNs = clock.nanoTime();
        while (doWork() > 0 && !channel.isFailing)
        {
            // Each cycle runs further tasks.
        }
        if (log != null && !channel.isFailing)
        {
            pruneJars();
        }
        disk.close();
    }

    @Override
    public String roleName()
    {
        return "game-saves";
    }
}
