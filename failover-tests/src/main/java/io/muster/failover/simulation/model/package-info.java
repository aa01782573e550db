/**
 * The model of the master: the rules of ARCHITECTURE.md in simple Java, as the reference for every replica. It shares
 * only the codecs, the settings and the names of outcomes with the master. Owned by the one thread of the simulation.
 */
package io.muster.failover.simulation.model;
