package io.muster.server.disk;

import io.muster.node.alert.AlertKind;
import io.muster.node.alert.NodeAlerts;
import io.muster.node.disk.DurableFiles;
import io.muster.node.error.ErrorCode;
import io.muster.node.thread.DaemonThreads;
import io.muster.node.version.VersionFile;
import io.muster.replay.backup.StoreFiles;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static io.muster.node.alert.NodeAlerts.sizeOf;

/**
 * Keeps the files of a server within the budget of each volume, makes room for backups, and reports for how long the
 * budget lasts. It lasts while the next backup fits once the captures and the older backups have given way.
 */
public final class DiskBudget implements AutoCloseable
{
    private static final long POLL_MS = 1_000;
    private static final long CHECK_MS = 60_000;
    /** The checks follow each other more quickly until there is a forecast. */
    private static final long YOUNG_MS = 120_000;
    private static final long UNCHECKED_BYTES_MIN = 4L << 20;
    private static final long DAY_MS = TimeUnit.DAYS.toMillis(1);
    private static final int ALERT_DAYS = 14;
    private static final int SHOWN_DAYS_MAX = 3_650;
    /** An alert looks at most this many times as far ahead as the history is long. */
    private static final int FORESIGHT_MAX = 100;
    private static final String DROPPED = "dropped";

    private final BudgetSettings settings;
    private final KeptBackups backups;
    private final LongSupplier backupBytes;
    private final NodeAlerts alerts;
    private final Function<Path, Volume> volumes;
    private final Consumer<String> log;
    private final Path stateFile;
    private final ScheduledExecutorService thread = DaemonThreads.scheduled("disk");
    private final UploadBudget uploads = new UploadBudget();
    /** The history of each volume, and the text of the alert about backups, as in the file. */
    private final Map<String, String> state = new TreeMap<>();
    private final Map<String, Growth> growths = new HashMap<>();
    /** For each volume, the free space at which a check is due at once. */
    private final Map<Path, Long> dueBytes = new HashMap<>();

    private long dueMs = Long.MIN_VALUE;
    private boolean hasDropped;
    /** The files of versions and the presence of a backup, at the last check. */
    private long deployedBytes;
    private boolean hasBackup;
    /** The last failure that was logged. */
    private String failure;

    /** @param backupBytes returns the space that the next backup needs; 0 if backups are off. */
    public DiskBudget(
        final BudgetSettings settings,
        final KeptBackups backups,
        final LongSupplier backupBytes,
        final NodeAlerts alerts)
    {
        this(settings, backups, backupBytes, alerts, Volume::of, System.out::println);
    }

    DiskBudget(
        final BudgetSettings settings,
        final KeptBackups backups,
        final LongSupplier backupBytes,
        final NodeAlerts alerts,
        final Function<Path, Volume> volumes,
        final Consumer<String> log)
    {
        this.settings = settings;
        this.backups = backups;
        this.backupBytes = backupBytes;
        this.alerts = alerts;
        this.volumes = volumes;
        this.log = log;
        stateFile = settings.data.resolve("disk.txt");
    }

    /** Reads the history, and makes room for the start of the nodes. Lock the data first. */
    public synchronized void open()
    {
        try
        {
            Files.readAllLines(stateFile).stream().map((line) -> line.split("=", 2))
                .filter((parts) -> parts.length == 2).forEach((parts) -> state.put(parts[0], parts[1]));
        }
        catch (final IOException missingOrDamaged)
        {
            // The growth is measured anew.
        }
        alerts.set(AlertKind.BACKUPS_DROPPED, state.get(DROPPED));
        attempt(() -> budgets().values().stream().filter((budget) -> budget.roomBytes() < 0)
            .forEach((budget) -> enforce(budget, false)));
    }

    /** Begins the checks. */
    public void start()
    {
        thread.scheduleWithFixedDelay(
            () -> poll(TimeUnit.NANOSECONDS.toMillis(System.nanoTime())), 0, POLL_MS, TimeUnit.MILLISECONDS);
    }

    /** A check walks through all files, so it is made rarely while there is room. @param nowMs of a monotonic clock. */
    synchronized void poll(final long nowMs)
    {
        attempt(() ->
        {
            if (nowMs >= dueMs ||
                dueBytes.keySet().stream().anyMatch((dir) -> volumes.apply(dir).freeBytes() < dueBytes.get(dir)))
            {
                dueMs = nowMs + CHECK_MS;
                check(nowMs);
            }
        });
    }

    /** An exception would end all later checks, or keep the server from starting. */
    private void attempt(final Runnable work)
    {
        try
        {
            work.run();
        }
        catch (final RuntimeException ex)
        {
            if (!ex.toString().equals(failure))
            {
                failure = ex.toString();
                log.accept(ErrorCode.FILE_UNWRITABLE.exception("the budget of the disk: " + failure).report());
            }
        }
    }

    /** Returns each volume once, by the name of the first place that it has. */
    private Map<String, VolumeBudget> budgets()
    {
        final Map<String, VolumeBudget> budgets = new LinkedHashMap<>();
        final Path data = settings.data;
        final List<Path> dirs =
            new ArrayList<>(List.of(data, backups.dir(), StoreFiles.in(data).dir(), settings.events));
        dirs.addAll(settings.captures);
        dirs.addAll(settings.databases.get());
        for (final Path dir : dirs)
        {
            if (budgets.values().stream().noneMatch((known) -> known.has(dir)))
            {
                budgets.put(dir.equals(data) ? "data" : dir.equals(backups.dir()) ? "backups" :
                    "of " + dir.getFileName(), new VolumeBudget(dir, settings, backups, volumes, log));
            }
        }
        return budgets;
    }

    private void check(final long nowMs)
    {
        final List<String> facts = new ArrayList<>();
        final List<String> problems = new ArrayList<>();
        final boolean isStep = noteStep();
        dueBytes.clear();
        budgets().forEach((name, budget) -> attempt(() ->
        {
            enforce(budget, true);
            final long free = budget.freeBytes();
            dueBytes.put(budget.dir, free - Math.max(UNCHECKED_BYTES_MIN, budget.captureRoomBytes()));

            final long used = budget.usedBytes();
            final long spare = budget.expendableBytes() - neededBytes(budget);
            final long room = budget.roomBytes();
            final long left = room + spare;
            final Growth own = sample(name, nowMs, spare - used, isStep);
            final Growth ofVolume = sample(name + " with other programs", nowMs, left, isStep);
            dueMs = own.historyMs() < YOUNG_MS ? nowMs + Growth.SAMPLE_MS_MIN : dueMs;

            // Other programs write in bursts, so their files count only over a long time.
            final OptionalDouble lastsMs = left < 0 ? OptionalDouble.of(0) :
                Stream.of(own, ofVolume).filter((growth) -> growth == own || growth.historyMs() >= DAY_MS)
                .flatMapToDouble((growth) -> growth.lastsMs(left).stream()).min();
            final String text = sizeOf(free) + " free; " + sizeOf(used) + " used of a budget of " +
                sizeOf(Math.max(0, used + room)) + ", which " + daysText(lastsMs) +
                (lastsMs.orElse(0) > 0 && own.historyMs() < DAY_MS ? " (measured for less than a day)" : "");
            facts.add((facts.isEmpty() ? "" : budget.dir + ": ") + text);
            if (lastsMs.orElse(Double.MAX_VALUE) <= Math.min(ALERT_DAYS * DAY_MS, FORESIGHT_MAX * own.historyMs()))
            {
                problems.add("The volume of " + budget.dir + " has " + text + ".");
            }
        }));
        alerts.fact("disk", facts.isEmpty() ? null : String.join(". ", facts));
        alerts.set(AlertKind.DISK_RUNS_OUT, problems.isEmpty() ? null : String.join(" ", problems));
    }

    /**
     * True during a deployment, and after the first backup. On a new server these two steps fill most of the history,
     * and its forecast would raise an alert on any disk.
     */
    private boolean noteStep()
    {
        final long bytesBefore = deployedBytes;
        final boolean hadBackup = hasBackup;
        deployedBytes = FileSizes.of(Stream.of(Objects.requireNonNullElse(settings.data.toFile().list(), new String[0]))
            .filter((name) -> name.matches("master-\\d+|build|pages|page-cache|tmp"))
            .map((name) -> settings.data.resolve(name).resolve(name.startsWith("master") ? VersionFile.FOLDER : ""))
            .toList());
        attempt(() -> hasBackup = backups.count() > 0);
        return deployedBytes != bytesBefore || hasBackup != hadBackup;
    }

    private Growth sample(final String name, final long nowMs, final long roomBytes, final boolean isStep)
    {
        final Growth growth = growths.computeIfAbsent(name, (it) -> new Growth(state.getOrDefault(it, "")));
        if (growth.add(nowMs, roomBytes, isStep))
        {
            save(name, growth.toText());
        }
        return growth;
    }

    private void enforce(final VolumeBudget budget, final boolean isCapturing)
    {
        budget.dropCaptures(0, isCapturing);
        if (budget.has(backups.dir()))
        {
            backups.deletePartials();
        }
        // The next backup may be hours away, and the master would stop before it. A running backup has made its room.
        if (budget.isInEmergency() && (!budget.has(backups.dir()) || backups.partials().isEmpty()))
        {
            final long neededBytes = neededBytes(budget);
            if (neededBytes > 0)
            {
                dropOlder(budget, neededBytes);
            }
            budget.dropOlder(0, false);
        }
    }

    private long neededBytes(final VolumeBudget budget)
    {
        return budget.has(backups.dir()) ? backupBytes.getAsLong() : 0;
    }

    /**
     * Makes room for the next backup.
     *
     * @return the reason why the backup must not begin, or null. A backup checks the free space of its volume itself.
     */
    public synchronized String makeRoomForBackup()
    {
        final VolumeBudget budget = new VolumeBudget(backups.dir(), settings, backups, volumes, log);
        final long neededBytes = backupBytes.getAsLong();
        backups.deletePartials();
        budget.dropCaptures(neededBytes, true);
        dropOlder(budget, neededBytes);
        final long used = budget.usedBytes();
        return budget.has(settings.data) && used + neededBytes > settings.bytesMax ?
            ErrorCode.BACKUP_SPACE_SHORT.code() + " the backup needs " + sizeOf(neededBytes) + ", and " +
            sizeOf(used) + " of server.diskMax = " + sizeOf(settings.bytesMax) + " are used" : null;
    }

    /** Makes room for the files of a deployment, and returns the bytes that they may take. */
    public long makeRoomForUpload(final long neededBytes)
    {
        try
        {
            return uploads.makeRoom(new VolumeBudget(settings.data, settings, backups, volumes, log), neededBytes);
        }
        catch (final UncheckedIOException reportedByTheNextCheck)
        {
            return Long.MAX_VALUE;
        }
    }

    private void dropOlder(final VolumeBudget budget, final long neededBytes)
    {
        final int count = budget.dropOlder(neededBytes, true);
        if (count > 0)
        {
            hasDropped = true;
            setDropped("Older backups in " + backups.dir() + " were deleted, since the next backup did not fit.");
            log.accept("disk: older backups that gave way for the next: " + count + "; left: " + backups.count());
        }
    }

    /** True if the backups are on the file system of the data, or of a database. */
    public boolean hasBackupsBesideData()
    {
        final VolumeBudget budget = new VolumeBudget(backups.dir(), settings, backups, volumes, log);
        return budget.has(settings.data) || settings.databases.get().stream().anyMatch(budget::has);
    }

    /** Ends the alert about dropped backups if none gave way for this backup, and the next one fits as well. */
    public synchronized void onBackup()
    {
        if (!hasDropped && state.containsKey(DROPPED))
        {
            final VolumeBudget budget = new VolumeBudget(backups.dir(), settings, backups, volumes, log);
            if (budget.roomBytes() + budget.captureBytes() >= backupBytes.getAsLong())
            {
                setDropped(null);
            }
        }
        hasDropped = false;
        dueMs = Long.MIN_VALUE;
    }

    private void setDropped(final String textOrNull)
    {
        alerts.set(AlertKind.BACKUPS_DROPPED, textOrNull);
        save(DROPPED, textOrNull);
    }

    private void save(final String name, final String valueOrNull)
    {
        state.compute(name, (it, old) -> valueOrNull);
        try
        {
            DurableFiles.write(stateFile, state.entrySet().stream()
                .map((entry) -> entry.getKey() + "=" + entry.getValue() + "\n").collect(Collectors.joining()));
        }
        catch (final IOException diskIsFull)
        {
            // The alerts report a full disk, and the next sample writes the whole file again.
        }
    }

    private static String daysText(final OptionalDouble lastsMs)
    {
        final double days = lastsMs.orElse(0) / DAY_MS;
        return lastsMs.isEmpty() ? "lasts for an unknown number of days, until its growth is measured" :
            days == 0 ? "is exhausted and lasts 0 days" :
            days < 1 ? "lasts less than 1 day" :
            days > SHOWN_DAYS_MAX ? "lasts more than " + SHOWN_DAYS_MAX + " days" :
            "lasts about " + Math.round(days) + (Math.round(days) == 1 ? " day" : " days");
    }

    @Override
    public void close()
    {
        thread.shutdown();
    }
}
