/**
 * The node's end of the link: sends commands to the master, receives its events, and queries its replicas.
 * <pre>
 *   agent ──> MasterLink ──> LinkProtocol ──> CommandSender ──> ingress of the cluster
 *                                 └─────< EventReceiver <────── event batches
 * </pre>
 * {@link io.muster.node.link.LinkProtocol} and its parts contain the protocol without I/O. Time is a parameter there,
 * so a
 * simulation can run them. {@link io.muster.node.link.MasterLink} and {@link io.muster.node.link.QueryClient} do the
 * I/O.
 * One agent's thread owns all of it; nothing blocks, and nothing allocates per message.
 */
package io.muster.node.link;
