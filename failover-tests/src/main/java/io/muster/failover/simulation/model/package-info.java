/**
 * The model of the master: the rules of ARCHITECTURE.md in simple Java, as the reference for every replica. It shares
 * only the codecs, the settings and the names of outcomes with the master. It predicts everything about nodes, users,
 * seats and operations; {@code ForeignMessages} accounts for all other messages. Owned by the one thread of the
 * simulation.
 */
package io.muster.failover.simulation.model;
