/**
 * The admin API: an HTTP server that reads and changes a running cluster for operators.
 * <pre>
 *   curl, ./muster ──HTTP──► AdminServer ──► Authenticator ──► ApiHandlers ──► status pages of the masters
 *                                               │
 *                                               └──► AuditLog: one JSON line for each refusal and change
 * </pre>
 * {@code openapi.yaml} is the contract: it defines the paths, the parameters and the roles. Handlers run on the worker
 * threads of Vert.x, since they wait for replies of masters. The event loop owns the connections.
 */
package io.muster.admin;
