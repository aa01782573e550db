/**
 * Accounts and the store for operators: the commands {@code account} and {@code store}, and the calls that they share
 * with the admin API.
 * <pre>
 *   command ──► WorldOptions ──► admin API ──► WorldCalls ──► WorldNodes, Spools ──► status pages
 *                    └────────────────────────────┘ └──► AuditedChanges ──► operations in the log
 * </pre>
 * A command runs on one thread. Several threads of the admin API may use one {@code WorldCalls}.
 */
package io.muster.console.world;
