package io.muster.server.disk;

import io.muster.node.time.RunClock;

import java.util.concurrent.TimeUnit;

/**
 * The part of the budget that a deployment may take. Only captures give way. Any thread may use this class, and never
 * waits for the {@link DiskBudget}, which may be comparing a backup with its hashes.
 */
final class UploadBudget
{
    /** A correction of a game or a page is also deployed while the budget is exhausted. */
    private static final long SMALL_BYTES_MAX = 8L << 20;
    /** A measurement walks through all files, and an upload asks with each request. */
    private static final long MEASURED_NS_MAX = TimeUnit.SECONDS.toNanos(10);

    private long measuredNs;
    private long measuredRoomBytes;
    private long measuredFreeBytes;

    /** Deletes captures if that makes a number of bytes fit, and returns the bytes that may be written. */
    synchronized long makeRoom(final VolumeBudget volume, final long neededBytes)
    {
        final long nowNs = RunClock.INSTANCE.nanoTime();
        long roomBytes = nowNs - measuredNs > MEASURED_NS_MAX ? 0 :
            measuredRoomBytes - Math.max(0, measuredFreeBytes - volume.freeBytes());
        if (roomBytes < neededBytes)
        {
            roomBytes = volume.roomBytes();
            final long closedBytes = roomBytes < neededBytes ? volume.closedCaptureBytes() : 0;
            if (closedBytes > 0 && (roomBytes + closedBytes >= neededBytes || neededBytes <= SMALL_BYTES_MAX))
            {
                volume.dropCaptures(neededBytes, true);
                roomBytes = volume.roomBytes();
            }
            measuredNs = nowNs;
            measuredRoomBytes = roomBytes;
            measuredFreeBytes = volume.freeBytes();
        }
        return Math.max(SMALL_BYTES_MAX, roomBytes);
    }
}
