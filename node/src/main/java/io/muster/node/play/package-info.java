/**
 * Packets between session nodes and game nodes, which do not pass through the master.
 * <p>
 * Receives packets at the node's play endpoint, and sends packets to those of the other kind of nodes. Owned by one
 * agent's thread. Never blocks and never repeats a packet: the sequence numbers of inputs and outputs recover lost
 * ones.
 */
package io.muster.node.play;
