/**
 * The calls of operators about accounts and the store.
 * <pre>
 *   WorldCalls ──► WorldNodes, Spools ──► status pages
 *       └──► AuditedChanges ──► operations in the log
 * </pre>
 * A command runs on one thread. Several threads of the admin API may use one {@code WorldCalls}.
 */
package io.muster.operations.cluster.world;
