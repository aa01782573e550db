package io.muster.master.metrics;

import io.muster.master.engine.settings.EngineSettings;
import io.muster.master.engine.table.TableDefinition;

import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The numbers of records in the tables, as {@link EngineMetrics} has copied them last. Any thread may read them. */
public final class TableUse
{
    private static final Pattern WORD_START = Pattern.compile("_(.)");

    private record Gauges(TableDefinition table, AtomicLong records, AtomicLong limit)
    {
        boolean isFilling()
        {
            return table.warningPercent() > 0 && records.get() > 0 && limit.get() > 0 &&
                100 * records.get() >= table.warningPercent() * limit.get();
        }
    }

    private final List<Gauges> tables = new CopyOnWriteArrayList<>();

    void add(final TableDefinition table, final AtomicLong records, final AtomicLong limit)
    {
        tables.add(new Gauges(table, records, limit));
    }

    /**
     * Lists the tables that are near their limits, separated by commas. Each has its name, its records, its limit and
     * the setting of that limit if there is one, as in {@code guilds 800 1000 master.guildsMax,areas 500 512}.
     */
    public String filling()
    {
        return tables.stream().filter(Gauges::isFilling)
            .map((it) -> it.table.name() + " " + it.records + " " + it.limit + settingOf(it.table))
            .collect(Collectors.joining(","));
    }

    private static String settingOf(final TableDefinition table)
    {
        return table.limitSetting() == null ? "" : " master." +
            WORD_START.matcher(table.limitSetting().name().toLowerCase(Locale.ROOT))
            .replaceAll((start) -> start.group(1).toUpperCase(Locale.ROOT));
    }

    /** Returns the memory of the records beyond some limits. These records stay when a limit is lowered. */
    public long surplusBytes(final EngineSettings limits)
    {
        final long[] values = limits.values();
        return tables.stream()
            .mapToLong((it) -> Math.max(0, it.records.get() - it.table.recordsMax(values)) * it.table.recordBytes())
            .sum();
    }
}
