/**
 * A running cluster as commands and the admin API see it, whether it is near or far.
 * <pre>
 *   command ──► ClusterOption ──► Cluster ─┬─────────────────────────────────┬─► DirectCluster ──► status pages
 *                                          └─► RemoteCluster ──► admin API ──┘
 * </pre>
 * Requests and replies have the JSON of the admin API's contract on both ways. Nothing here depends on a command.
 * <p>
 * A command uses its objects on one thread. The threads of the admin API share one {@code DirectCluster}.
 */
package io.muster.operations.cluster;
