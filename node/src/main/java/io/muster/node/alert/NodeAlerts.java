package io.muster.node.alert;

import io.muster.node.metrics.MetricsText;
import io.muster.node.time.RunClock;

import java.io.File;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The alerts and the facts that a node reports about itself. Its status page has them in {@code /status} and in
 * {@code /metrics}, so commands, the web console and Prometheus see the same. Any thread may call each method. The
 * threads of the page call the suppliers at each request, so these must be quick.
 */
public final class NodeAlerts
{
    /** The prefixes of the keys in {@code /status}. The name of a rule or a topic follows. */
    public static final String ALERT_KEY = "alert_";
    public static final String FACT_KEY = "fact_";

    /** The time by which a backup may be late. */
    private static final long BACKUP_DELAY_MS_MAX = TimeUnit.HOURS.toMillis(2);
    private static final long DISK_WARNING_BYTES_MIN = 256L << 20;
    private static final DateTimeFormatter TIME =
        DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final Map<AlertKind, Supplier<String>> causes = new ConcurrentSkipListMap<>();
    private final Map<String, Supplier<String>> facts = new ConcurrentSkipListMap<>();
    private final List<Consumer<MetricsText>> metrics = new CopyOnWriteArrayList<>();

    /** Raises or ends an alert. @param causeOrNull a sentence without secrets; null ends the alert. */
    public void set(final AlertKind kind, final String causeOrNull)
    {
        watch(kind, () -> causeOrNull);
    }

    /** Raises an alert for as long as a supplier returns its cause, and not null. */
    public void watch(final AlertKind kind, final Supplier<String> cause)
    {
        causes.put(kind, cause);
    }

    /** Returns the cause of an alert that is raised. */
    public Optional<String> text(final AlertKind kind)
    {
        return Optional.ofNullable(causes.get(kind)).map(Supplier::get);
    }

    /** True once the alert was raised or ended. Until then, a cause from before the start may still hold. */
    public boolean isKnown(final AlertKind kind)
    {
        return causes.containsKey(kind);
    }

    /** Sets a line of {@code status} and of the overview. @param topic one lower-case word, such as {@code disk}. */
    public void fact(final String topic, final String textOrNull)
    {
        watchFact(topic, () -> textOrNull);
    }

    /** Sets a fact whose text changes by itself. */
    public void watchFact(final String topic, final Supplier<String> textOrNull)
    {
        facts.put(topic, textOrNull);
    }

    /** Adds further metrics. */
    public void metrics(final Consumer<MetricsText> writer)
    {
        metrics.add(writer);
    }

    /**
     * Reports the age of scheduled backups.
     *
     * @param intervalMs 0 if there is no schedule.
     * @param newestMs   returns the epoch time of the newest good backup, or 0.
     */
    public void backups(final long intervalMs, final LongSupplier newestMs)
    {
        if (intervalMs == 0)
        {
            fact("backups", "off, since server.backupInterval is 0s");
            return;
        }

        final long startNs = RunClock.INSTANCE.nanoTime();
        watchFact("backups", () -> newestOf(newestMs.getAsLong()));
        watch(AlertKind.BACKUP_OLD, () ->
        {
            final long lastMs = newestMs.getAsLong();
            final boolean isOld = lastMs == 0 ?
                TimeUnit.NANOSECONDS.toMillis(RunClock.INSTANCE.nanoTime() - startNs) > BACKUP_DELAY_MS_MAX :
                System.currentTimeMillis() - lastMs > intervalMs + BACKUP_DELAY_MS_MAX;
            return isOld ? "A backup is more than 2 hours overdue; " + newestOf(lastMs) + "." : null;
        });
    }

    private static String newestOf(final long lastMs)
    {
        return lastMs == 0 ? "there is none yet" : "the newest is of " + timeOf(Instant.ofEpochMilli(lastMs));
    }

    /** Returns a time as the texts of alerts and facts have it. */
    public static String timeOf(final Instant time)
    {
        return TIME.format(time);
    }

    /**
     * Reports the disk of a directory, which may not exist yet.
     *
     * @param warningBytes free space below which the alert is raised, if that is more than 256 MiB.
     */
    public void watchDisk(final Path dir, final long warningBytes)
    {
        watchDisks(() -> List.of(dir), warningBytes);
    }

    /** Does the same for the disks of several files. The alert names the fullest disk. */
    public void watchDisks(final Supplier<List<Path>> files, final long warningBytes)
    {
        watch(AlertKind.DISK_LOW, () -> files.get().stream().map((file) -> file.toAbsolutePath().toFile())
            .filter((disk) -> disk.getTotalSpace() > 0).min(Comparator.comparingLong(File::getUsableSpace))
            .filter((disk) -> disk.getUsableSpace() < Math.max(DISK_WARNING_BYTES_MIN, warningBytes))
            .map((disk) -> "The disk of " + disk + " has " + sizeOf(disk.getUsableSpace()) + " free.").orElse(null));
    }

    /** Reports the free space of a directory, unless another part has more to say about the disk. */
    public void describeDisk(final Path dir)
    {
        facts.putIfAbsent("disk", () -> sizeOf(dir.toFile().getUsableSpace()) + " free");
    }

    /** Returns a size as the texts of alerts and facts have it. */
    public static String sizeOf(final long bytes)
    {
        return bytes < 1L << 30 ? (bytes >> 20) + " MiB" : String.format(Locale.ROOT, "%.1f GiB", bytes / 0x1p30);
    }

    /** Adds the raised alerts and the facts to the values of {@code /status}. */
    public void addTo(final Map<String, Object> status)
    {
        causes.keySet().forEach((kind) -> text(kind).ifPresent((cause) -> status.put(ALERT_KEY + kind.rule, cause)));
        facts.forEach((topic, fact) ->
            Optional.ofNullable(fact.get()).ifPresent((text) -> status.put(FACT_KEY + topic, text)));
    }

    /** Adds a sample for each known alert, and the further metrics. */
    public void writeTo(final MetricsText text)
    {
        causes.forEach((kind, cause) -> text.metric("muster_alert", "1 while this process reports the alert")
            .add(cause.get() == null ? 0 : 1, "alert", kind.rule));
        metrics.forEach((writer) -> writer.accept(text));
    }
}
