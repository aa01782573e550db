/**
 * Recovery of a replica's state before it joins the cluster: the newest valid snapshot, read from the archive's files.
 * A corrupt snapshot is marked invalid and an older one is used (decision 0006).
 * <p>
 * The startup thread owns everything here, except {@link io.muster.master.recovery.PurgeAgent}, which has its own
 * thread and runs as long as the replica.
 */
package io.muster.master.recovery;
