package io.muster.server.disk;

import io.muster.node.capture.ClosedCaptures;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** The files of a server on one volume: the room that they leave, and the order in which they give way. */
final class VolumeBudget
{
    /** Captures also leave this part of a volume free, for deployments and for the other programs of the machine. */
    private static final int SLACK_DIVISOR = 20;
    private static final long SLACK_BYTES_MAX = 2L << 30;
    /** Open captures, which cannot give way, may use up to this much of the reserve. */
    private static final long EMERGENCY_BYTES = 64L << 20;
    /** One day, since each hour has a file. */
    private static final int EVENT_FILES_MIN = 24;

    final Path dir;

    private final BudgetSettings settings;
    private final KeptBackups backups;
    private final Function<Path, Volume> volumes;
    private final Consumer<String> log;
    private final Object id;

    VolumeBudget(
        final Path dir,
        final BudgetSettings settings,
        final KeptBackups backups,
        final Function<Path, Volume> volumes,
        final Consumer<String> log)
    {
        this.dir = dir;
        this.settings = settings;
        this.backups = backups;
        this.volumes = volumes;
        this.log = log;
        id = volumes.apply(dir).id();
    }

    boolean has(final Path path)
    {
        return id.equals(volumes.apply(path).id());
    }

    long freeBytes()
    {
        return volumes.apply(dir).freeBytes();
    }

    long usedBytes()
    {
        return FileSizes.of(Stream.of(List.of(settings.data, settings.events, backups.dir()), settings.captures,
            settings.databases.get()).flatMap(List::stream).filter(this::has).toList());
    }

    /** Returns the space that the budget has left; negative if the budget is exceeded. */
    long roomBytes()
    {
        return roomBytes(settings.reserveBytes);
    }

    long captureRoomBytes()
    {
        return roomBytes(
            settings.captureReserveBytes + Math.min(SLACK_BYTES_MAX, volumes.apply(dir).sizeBytes() / SLACK_DIVISOR));
    }

    private long roomBytes(final long reserveBytes)
    {
        final boolean isLimited = settings.bytesMax != Long.MAX_VALUE && has(settings.data);
        return Math.min(freeBytes() - reserveBytes, isLimited ? settings.bytesMax - usedBytes() : Long.MAX_VALUE);
    }

    /** True if the files exceed the budget by more than the open captures can. */
    boolean isInEmergency()
    {
        return roomBytes() < -EMERGENCY_BYTES;
    }

    /** Returns the space of the captures and the backups that may give way. */
    long expendableBytes()
    {
        final List<Path> going = new ArrayList<>();
        final FileSizes sizes = new FileSizes();
        if (has(backups.dir()))
        {
            backups.indispensable().forEach(sizes::add);
            going.addAll(backups.partials());
            going.addAll(expendableBackups());
        }
        return captureBytes() + sizes.addAll(going);
    }

    long captureBytes()
    {
        return FileSizes.of(settings.captures.stream().filter(this::has).toList());
    }

    /** Returns the space of the captures that can give way while the nodes run. */
    long closedCaptureBytes()
    {
        return FileSizes.of(settings.captures.stream().filter(this::has)
            .flatMap((capture) -> ClosedCaptures.in(capture, true).stream()).toList());
    }

    /**
     * Deletes the oldest captures of all nodes, until there is some room.
     *
     * @param isCapturing false if no node runs, so that the newest files may go too.
     */
    void dropCaptures(final long neededBytes, final boolean isCapturing)
    {
        long shortBytes = neededBytes - captureRoomBytes();
        if (shortBytes <= 0)
        {
            return;
        }
        record Closed(Path file, long writtenMs)
        {
        }

        final List<Closed> closed = settings.captures.stream().filter(this::has)
            .flatMap((capture) -> ClosedCaptures.in(capture, isCapturing).stream())
            .map((file) -> new Closed(file, file.toFile().lastModified()))
            .sorted(Comparator.comparingLong(Closed::writtenMs)).toList();
        for (int i = 0; i < closed.size() && shortBytes > 0; i++)
        {
            shortBytes -= new FileSizes().add(closed.get(i).file);
            ClosedCaptures.delete(closed.get(i).file);
        }
    }

    /**
     * Deletes as few older backups as give some room, and then as few events. Deletes nothing if all are too few.
     *
     * @param withBackups false to delete only events.
     * @return the number of deleted backups.
     */
    int dropOlder(final long neededBytes, final boolean withBackups)
    {
        final int count = free(neededBytes - roomBytes(), withBackups);
        // A backup also fits without the margin, which must not be the reason why backups stop.
        return count > 0 ? count :
            free(neededBytes - roomBytes(settings.reserveBytes - BudgetSettings.MARGIN_BYTES), withBackups);
    }

    private int free(final long shortBytes, final boolean withBackups)
    {
        if (shortBytes <= 0)
        {
            return 0;
        }
        final List<Path> events = expendableEvents();
        final boolean mayDrop = withBackups && !expendableBackups().isEmpty() &&
            FileSizes.of(expendableBackups()) + FileSizes.of(events) >= shortBytes && backups.verify().isPresent();
        final List<Path> older = mayDrop ? expendableBackups() : List.of();
        final List<Path> going = new ArrayList<>(older);
        going.addAll(events);

        // Backups share files, and a shared file is freed with the newest backup that has it.
        final FileSizes sizes = new FileSizes();
        backups.indispensable().stream().filter(this::has).forEach(sizes::add);
        final long[] freed = new long[going.size()];
        for (int i = going.size() - 1; i >= 0; i--)
        {
            freed[i] = sizes.add(going.get(i));
        }
        int count = 0;
        long freedBytes = 0;
        while (count < going.size() && freedBytes < shortBytes)
        {
            freedBytes += freed[count++];
        }

        final int backupCount = Math.min(count, older.size());
        if (freedBytes < shortBytes || !backups.delete(going.subList(0, backupCount)))
        {
            return 0;
        }
        going.subList(backupCount, count).stream().filter((file) -> file.toFile().delete())
            .forEach((file) -> log.accept("disk: deleted " + file + " to make room"));
        return backupCount;
    }

    private List<Path> expendableBackups()
    {
        return settings.dropsBackups && has(backups.dir()) ? backups.expendable() : List.of();
    }

    private List<Path> expendableEvents()
    {
        final List<Path> all = Stream.of(Objects.requireNonNullElse(settings.events.toFile().listFiles(), new File[0]))
            .filter((file) -> file.getName().matches("\\d{8}T.*\\.jsonl")).map(File::toPath).sorted().toList();
        return settings.dropsEvents && has(settings.events) ?
            all.subList(0, Math.max(0, all.size() - EVENT_FILES_MIN)) : List.of();
    }
}
