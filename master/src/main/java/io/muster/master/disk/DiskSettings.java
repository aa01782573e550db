package io.muster.master.disk;

/**
 * The limits of a replica's disk.
 *
 * @param lowBytes      free space below which no recording is started.
 * @param stallNs       time that a leader's disk may lag behind the others.
 * @param snapshotsKept snapshots that are retained, with the log since the oldest of them; 0: everything.
 */
public record DiskSettings(long lowBytes, long stallNs, int snapshotsKept)
{
}
