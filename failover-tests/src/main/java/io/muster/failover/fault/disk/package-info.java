/**
 * Faults of disks: a power cut, and disks that are full, slow, failing, corrupt or empty. Faults of clocks are here
 * too, since the same interposed library causes them.
 * <p>
 * Owned by the main thread of the drill, which never changes a file of a running process.
 */
package io.muster.failover.fault.disk;
