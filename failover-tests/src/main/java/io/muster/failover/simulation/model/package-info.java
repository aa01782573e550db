/**
 * The model of the master: the rules of ARCHITECTURE.md in simple Java, as the reference for every replica. It predicts
 * everything about nodes, users, seats and operations, and shares only the codecs, the settings and the names of
 * outcomes with the master for that. {@code ForeignMessages} takes the numbers and sizes of all other messages from an
 * engine. Owned by the one thread of the simulation.
 */
package io.muster.failover.simulation.model;
