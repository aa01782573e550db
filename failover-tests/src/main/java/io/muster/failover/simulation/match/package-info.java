/**
 * Simulates matchmaking: the real master, session, game and match nodes and the SDK's tickets, in one thread from one
 * seed.
 */
package io.muster.failover.simulation.match;
