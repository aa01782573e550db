package io.muster.game.saved;

import io.muster.game.GameType;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * The queue and the volatile fields that the workers, the game agent and the saving thread share. No method blocks.
 * Each {@code onSynced} runs on the saving thread, when its change and all earlier changes survive a power cut.
 */
public final class SaveChannel
{
    /** Bytes that wait for the disk, from which a stopping node waits before it saves further games. */
    private static final long UNSYNCED_BYTES_MAX = 8 << 20;

    final Queue<SaveTask> tasks = new ConcurrentLinkedQueue<>();
    final AtomicLong unsyncedBytes = new AtomicLong();
    /** These two are set before the threads start. */
    final List<SavedGame> recovered = new ArrayList<>();
    SavedLink link = SavedLink.NONE;

    volatile boolean isServed;
    volatile boolean isFailing;
    volatile int games;

    private final Runnable wake;
    private final Consumer<String> log;
    private final Set<String> durableTypes;

    /** A change of the disk. After an exception the task runs again. */
    interface SaveTask
    {
        void runOn(SaveAgent agent) throws IOException;
    }

    /**
     * @param wake         ends the sleep of the saving thread.
     * @param log          receives sentences for an operator, from any thread.
     * @param durableTypes the setting game.durable.
     */
    public SaveChannel(final Runnable wake, final Consumer<String> log, final Set<String> durableTypes)
    {
        this.durableTypes = durableTypes;
        this.wake = wake;
        this.log = log;
    }

    /** Creates a channel that nobody serves, so that no game is saved. */
    public SaveChannel()
    {
        this(() -> {}, (sentence) -> {}, Set.of());
    }

    /** True if the instances of a game type are durable on this node. */
    public boolean isDurable(final GameType type)
    {
        return isServed && (type.isDurable() || durableTypes.contains(type.name()));
    }

    /** Appends a part. @param jar the file of the part's version; null for a game on the class path. */
    public void save(final SavedPart part, final Path jar, final Runnable onSynced)
    {
        unsyncedBytes.addAndGet(part.steps().length);
        submit((agent) -> agent.save(part, jar, onSynced));
    }

    /** Removes the saved game of an instance, if there is one. */
    public void remove(final long instanceId, final Runnable onSynced)
    {
        submit((agent) -> agent.remove(instanceId, onSynced));
    }

    /** Replaces the link to which the saved games belong. */
    public void setLink(final SavedLink newLink, final Runnable onSynced)
    {
        submit((agent) -> agent.setLink(newLink, onSynced));
    }

    private void submit(final SaveTask task)
    {
        if (isServed)
        {
            tasks.add(task);
            wake.run();
        }
    }

    /** Returns the games that were on the disk at the start. */
    public List<SavedGame> recovered()
    {
        return recovered;
    }

    /** Returns the link that was on the disk at the start. */
    public SavedLink recoveredLink()
    {
        return link;
    }

    /** True if the earlier process has left something that the master must decide on. */
    public boolean hasRecovered()
    {
        return !recovered.isEmpty() || !link.commands().isEmpty();
    }

    /** False if this node saves no games. */
    public boolean isServed()
    {
        return isServed;
    }

    /** True while the disk cannot be written. */
    public boolean isFailing()
    {
        return isFailing;
    }

    /** True if the disk has a game, or is about to have one. */
    public boolean hasGames()
    {
        return games > 0;
    }

    /** Returns the number of those games. */
    public int games()
    {
        return games;
    }

    public boolean hasRoom()
    {
        return unsyncedBytes.get() < UNSYNCED_BYTES_MAX;
    }

    public void log(final String sentence)
    {
        log.accept(sentence);
    }
}
