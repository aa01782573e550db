package io.muster.node.machine;

import io.aeron.CncFileDescriptor;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import org.agrona.IoUtil;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.ManyToOneRingBuffer;

import java.io.File;
import java.nio.MappedByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * The directory of a media driver. A killed process leaves it behind, with a heartbeat that looks recent for some
 * seconds.
 * <p>
 * The directory is in use if its heartbeat still advances. This is also true for a process in another container that
 * shares the directory, whose id means nothing here. It is also in use if the process that wrote the last heartbeat
 * runs, because that one may be suspended. After a step of the clock a heartbeat has a wrong age, so a process that has
 * mapped the driver's file counts whatever its heartbeat is.
 */
public final class DriverDirectory
{
    private static final long HEARTBEAT_MAX_MS = TimeUnit.SECONDS.toMillis(10);
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final int HEARTBEATS_MISSED = 5;
    /** The driver of a node without players sleeps for this time. */
    private static final long REST_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final Path directory;
    private final EpochClock clock;
    private final long heartbeatNs;

    /** @param heartbeatNs the interval in which media drivers update their heartbeat. */
    public DriverDirectory(final Path directory, final EpochClock clock, final long heartbeatNs)
    {
        this.directory = directory;
        this.clock = clock;
        this.heartbeatNs = heartbeatNs;
    }

    /** @throws CodedException DIRECTORY_IN_USE if a running process uses the directory. */
    public void checkUnused()
    {
        final File file = directory.resolve(CncFileDescriptor.CNC_FILE).toFile();
        if (!file.exists() || file.length() <= CncFileDescriptor.META_DATA_LENGTH)
        {
            return;
        }
        final MappedByteBuffer cnc = IoUtil.mapExistingFile(file, CncFileDescriptor.CNC_FILE);
        try
        {
            final UnsafeBuffer metaData = CncFileDescriptor.createMetaDataBuffer(cnc);
            final long pid = CncFileDescriptor.pid(metaData);
            final boolean isInUse = isReady(metaData) ? isInUse(toDriver(cnc, metaData), pid) :
                wroteJustNow(pid, file.lastModified());
            if (isInUse || ProcessIds.hasMapped(pid, file.toPath()))
            {
                throw new CodedException(
                    ErrorCode.DIRECTORY_IN_USE, "the process " + pid + " uses the directory " + directory);
            }
        }
        finally
        {
            IoUtil.unmap(cnc);
        }
    }

    private boolean isInUse(final ManyToOneRingBuffer toDriver, final long pid)
    {
        final long heartbeatMs = toDriver.consumerHeartbeatTime();
        return isRecent(heartbeatMs) && (advances(toDriver, heartbeatMs) || wroteJustNow(pid, heartbeatMs));
    }

    /** Every running process has begun before a time in the future, so such a time proves nothing. */
    private boolean wroteJustNow(final long pid, final long writtenMs)
    {
        return Math.abs(clock.time() - writtenMs) < HEARTBEAT_MAX_MS && ProcessIds.wasRunning(pid, writtenMs);
    }

    private boolean isRecent(final long writtenMs)
    {
        return clock.time() - writtenMs < HEARTBEAT_MAX_MS;
    }

    private boolean advances(final ManyToOneRingBuffer toDriver, final long heartbeatMs)
    {
        final long ageNs = TimeUnit.MILLISECONDS.toNanos(Math.max(0, clock.time() - heartbeatMs));
        final long deadlineNs = System.nanoTime() + HEARTBEATS_MISSED * heartbeatNs + Math.max(0, REST_NS - ageNs);
        while (System.nanoTime() - deadlineNs < 0)
        {
            if (toDriver.consumerHeartbeatTime() != heartbeatMs)
            {
                return true;
            }
            LockSupport.parkNanos(POLL_NS);
        }
        return false;
    }

    /**
     * Deletes the directory.
     *
     * @throws CodedException DIRECTORY_IN_USE if a running process uses it.
     */
    public void delete()
    {
        checkUnused();
        IoUtil.delete(directory.toFile(), true);
    }

    /**
     * Deletes the directories that killed processes of the same node have left in the same folder. Those without a
     * heartbeat for ten seconds are deleted, since a process that starts has none yet.
     *
     * @param prefix of their names; a number follows.
     */
    public void deleteAbandoned(final String prefix)
    {
        final File[] others = directory.toAbsolutePath().getParent().toFile().listFiles((folder, name) ->
            name.startsWith(prefix) && name.substring(prefix.length()).matches("\\d+"));
        for (final File other : others == null ? new File[0] : others)
        {
            if (isAbandoned(new File(other, CncFileDescriptor.CNC_FILE)))
            {
                IoUtil.delete(other, true);
            }
        }
    }

    private boolean isAbandoned(final File file)
    {
        if (file.length() <= CncFileDescriptor.META_DATA_LENGTH || isRecent(file.lastModified()))
        {
            return false;
        }
        final MappedByteBuffer cnc = IoUtil.mapExistingFile(file, CncFileDescriptor.CNC_FILE);
        try
        {
            final UnsafeBuffer metaData = CncFileDescriptor.createMetaDataBuffer(cnc);
            final long heartbeatMs = isReady(metaData) ? toDriver(cnc, metaData).consumerHeartbeatTime() : 0;
            final long pid = CncFileDescriptor.pid(metaData);
            return !isRecent(heartbeatMs) && !ProcessIds.wasRunning(pid, heartbeatMs) &&
                !ProcessIds.hasMapped(pid, file.toPath());
        }
        finally
        {
            IoUtil.unmap(cnc);
        }
    }

    private static boolean isReady(final UnsafeBuffer metaData)
    {
        return metaData.getIntVolatile(CncFileDescriptor.cncVersionOffset(0)) != 0;
    }

    private static ManyToOneRingBuffer toDriver(final MappedByteBuffer cnc, final UnsafeBuffer metaData)
    {
        return new ManyToOneRingBuffer(CncFileDescriptor.createToDriverBuffer(cnc, metaData));
    }
}
