package io.muster.node.capture;

import io.muster.node.settings.Settings;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** The settings of a capture. */
public final class CaptureSettings
{
    /** The interval at which a node sets the time of the versions in its capture that are still in use. */
    public static final long VERSION_MARK_MS = 3_600_000;

    /** The directory of the files, or null if nothing is captured. No other process may write there. */
    public final Path dir;
    public final long bytesMax;
    final long keepMs;
    public final long rollBytes;
    public final long rollAgeMs;
    public final int ringBytes;
    public final long diskBytesMin;
    public final long stateIntervalNs;
    final boolean compresses;

    public CaptureSettings(final Settings settings)
    {
        final String text = settings.text("capture.dir", "", "directory for captured messages; empty: no capture");
        dir = text.isEmpty() ? null : Path.of(text).toAbsolutePath().normalize();
        bytesMax = settings.bytes("capture.max", "1g", "8m", "1024g", "disk space; the oldest files are deleted");
        keepMs = TimeUnit.NANOSECONDS.toMillis(
            settings.durationNs("capture.keep", "720h", "1h", "87600h", "age at which a file is deleted"));
        rollBytes = settings.bytes("capture.roll", "64m", "1m", "16g", "size at which a new file is started");
        rollAgeMs = TimeUnit.NANOSECONDS.toMillis(settings.durationNs(
            "capture.rollAge", "10m", "1s", "24h", "age at which a new file is started"));
        ringBytes = (int)settings.bytes(
            "capture.ring", "8m", "64k", "256m",
            "buffer of each thread; messages are dropped if it is full; a power of two");
        diskBytesMin = settings.bytes("capture.diskMin", "256m", "0", "1024g", "disk space that is left free");
        stateIntervalNs = settings.durationNs(
            "capture.stateInterval", "1s", "10ms", "1h", "game nodes: interval of captured game states");
        compresses = settings.flag("capture.compress", false, "compress each closed file");

        settings.require(Integer.bitCount(ringBytes) == 1, "capture.ring must be a power of two");
        settings.require(bytesMax >= 4 * rollBytes, "capture.max must be at least four times capture.roll");
    }
}
