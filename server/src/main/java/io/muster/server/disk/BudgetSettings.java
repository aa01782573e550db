package io.muster.server.disk;

import io.muster.node.settings.Settings;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;

/** The limits of a server's budget, and the places of its files. */
public final class BudgetSettings
{
    public static final String MAKE_ROOM = "server.makeRoom";

    /** The budget acts this much above a floor, so that no writer reaches its floor between two checks. */
    static final long MARGIN_BYTES = 32L << 20;

    /** A backup leaves this much free, and so do captures and deployments by default. */
    private static final long FLOOR_BYTES = 256L << 20;

    final Path data;
    final Path events;
    final List<Path> captures;
    final Supplier<List<Path>> databases;
    /** The limit of the files on the volume of the data. */
    final long bytesMax;
    /** The space that stays free on each volume. */
    final long reserveBytes;
    final long captureReserveBytes;
    final boolean dropsBackups;
    final boolean dropsEvents;

    /**
     * Reads the settings.
     *
     * @param settings        of the server, after its nodes have read theirs.
     * @param captures        the directories of the nodes' captures.
     * @param databases       returns the files of SQLite, which may be anywhere.
     * @param masterBytesMin  the free space that the master needs.
     * @param captureBytesMin the free space below which captures are suspended.
     */
    public BudgetSettings(
        final Settings settings,
        final Path data,
        final List<Path> captures,
        final Supplier<List<Path>> databases,
        final long masterBytesMin,
        final long captureBytesMin)
    {
        this.data = data;
        this.captures = captures;
        this.databases = databases;
        final long given = diskMaxOf(settings);
        settings.require(given == 0 || given >= MARGIN_BYTES, "server.diskMax must be 0, or at least 32m");
        bytesMax = given == 0 ? Long.MAX_VALUE : given;
        reserveBytes = Math.max(FLOOR_BYTES, masterBytesMin) + MARGIN_BYTES;
        captureReserveBytes = Math.max(reserveBytes, captureBytesMin + MARGIN_BYTES);
        dropsBackups = settings.flag(MAKE_ROOM, true,
            "older backups, and then old events, are deleted if the next backup fits only without them");
        final String eventDir = settings.isGiven("events.file.dir") ? settings.text("events.file.dir", "", "") : "";
        events = eventDir.isEmpty() ? data.resolve("events") : Path.of(eventDir).toAbsolutePath();
        dropsEvents = dropsBackups && eventDir.isEmpty() && !settings.isGiven("events.file.keep");
    }

    /** Returns the value of {@code server.diskMax}; 0 if the volume is the limit. */
    public static long diskMaxOf(final Settings settings)
    {
        return settings.bytes("server.diskMax", "0", "0", "1048576g",
            "space of all files of the server on the volume of its data; 0: as much as the volume has");
    }
}
