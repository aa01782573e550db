/**
 * The master's part of matchmaking: queues, their range tables, the rosters of matches and their results. The master
 * reads neither rules nor tickets: it stores definitions, and the tickets of closed connections, as bytes. The engine's
 * thread owns everything.
 * {@link io.muster.master.engine.match.Matchmaking} is the only entry point.
 */
package io.muster.master.engine.match;
