/**
 * A session node: the gateway between players and the other processes.
 * <pre>
 *   players ──> gateway ──> ring ──> PlayerMessageDispatcher ──┐
 *   master, replicas, game nodes ──> BackendMessageDispatcher ─┴──> features ──> publishers
 * </pre>
 * {@code SessionFeatures} creates the features and notifies them in a fixed order. Each inbound stream has one switch.
 * <p>
 * The thread of {@link io.muster.session.SessionAgent} owns everything here except {@link
 * io.muster.session.SessionNode}, which the main thread owns. The package receives the messages with the receiver
 * {@code session} in the schema, and sends those with the sender {@code session}; a test of the build checks this. It
 * never blocks, never loses a command, stores nothing about a user that the master does not know, and gives every
 * refusal a code and a sentence.
 * <p>
 * {@code io.muster.session.frame} describes which malformed frames close a connection, and which are only refused.
 */
package io.muster.session;
