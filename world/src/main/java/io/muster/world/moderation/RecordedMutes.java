package io.muster.world.moderation;

import io.muster.world.erasure.ErasureRecord;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/** Records the mutes and their liftings. Only the masters have the mutes, so a restore itself makes them again. */
public final class RecordedMutes implements AutoCloseable
{
    private final ErasureRecord record;

    /**
     * @param channelId 0 for a mute of all channels, and for the lifting of all mutes.
     * @param untilMs   epoch time; 0 for no end.
     */
    public record MuteChange(long timeMs, long accountId, long channelId, long untilMs, boolean isLifting)
    {
    }

    public RecordedMutes(final Path dir, final Consumer<String> warnings)
    {
        record = new ErasureRecord(dir, "mutes", 5, warnings);
    }

    /** Records a change that the master has confirmed. */
    public void add(final MuteChange change)
    {
        record.append(change.timeMs, change.accountId, change.channelId, change.untilMs, change.isLifting ? 1 : 0);
    }

    /** Returns the changes of all nodes from an epoch time on, oldest first. There may be no directory. */
    public static List<MuteChange> since(final Path dir, final long timeMs)
    {
        final List<MuteChange> changes = new ArrayList<>();
        if (Files.isDirectory(dir))
        {
            new RecordedMutes(dir, (warning) -> {}).record.read((entries) -> entries.stream()
                .filter((it) -> it[0] >= timeMs)
                .forEach((it) -> changes.add(new MuteChange(it[0], it[1], it[2], it[3], it[4] != 0))));
        }
        changes.sort(Comparator.comparingLong(MuteChange::timeMs));

        return changes;
    }

    @Override
    public void close()
    {
        record.flush();
    }
}
