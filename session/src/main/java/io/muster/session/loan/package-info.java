/**
 * Loans of sockets to the workers of the same process, apart from any network library. A worker reads the sockets of an
 * instance just before its tick and writes them just after it, so that no other thread wakes for play.
 * <pre>
 *   agent: a busy, local seat ──> event loop: offers a Loan ──> worker: takes it, reads, writes
 *                                 event loop: takes it back <── worker: gives it back
 * </pre>
 * A connection has one user at a time. The worker handles only inputs, acknowledgements, heartbeats, outputs and
 * states. Anything else ends the loan, so the event loop's rules hold for it: another frame of the player, a message of
 * the agent, a short write, silence, a worker that does not read. The agent asks for a new loan a few ticks later.
 * Each class names the threads that use it.
 */
package io.muster.session.loan;
