/**
 * Restores a backup into the directories of new replicas.
 * <pre>
 *   backup ──► RestorePoint (replay) ──► Engine.beginHistory ──► ReplicaWriter ──► master-0, master-1, master-2
 * </pre>
 * The new replicas start from a snapshot at the restored position, and from an empty log (decision 0016). The thread of
 * the command owns everything here.
 */
package io.muster.replay.restore;
