/**
 * Snapshots of the engine, written while the engine continues (decision 0014).
 * <pre>
 *   engine ──> BackgroundSnapshot ──> ring buffer ──> SnapshotRecorder ──> the archive
 * </pre>
 * The service's thread owns everything here except {@code SnapshotRecorder}, which has a thread of its own for each
 * snapshot. A snapshot is complete when the archive has recorded its last message. Until then, recovery and purge use
 * the snapshot before it.
 */
package io.muster.master.snapshot;
