/**
 * A replicated log like that of Aeron Cluster, with the real engine, witness and event sender.
 * <p>
 * Terms, leaders, quorums and truncation follow Raft, but an election is decided at once, without messages. If a seed
 * says so, a leader counts the log of a member of an older term, as Aeron 1.51 does, and so commits entries that can be
 * lost. Owned by the one thread of the simulation.
 */
package io.muster.failover.simulation.log;
