/**
 * Backups of a running cluster: a copy of the newest snapshot and of the log since, read from a follower, and
 * of the SQLite databases of the world nodes.
 * <pre>
 *   BackupRun ──► ReplicaCopier ──► NAME.partial ──► replay, digest ──► StoreSnapshot ──► backup.json ──► NAME
 * </pre>
 * A backup gets its final name when it is complete and its replay had the same result as the replicas. So an incomplete
 * one never replaces or damages another one.
 * <p>
 * {@code RemoteBackups} copies backups to a store with the S3 protocol and back. The thread of the command owns
 * everything here.
 */
package io.muster.replay.backup;
