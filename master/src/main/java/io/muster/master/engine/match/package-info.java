/**
 * The master's part of matchmaking: queues, their range tables, the rosters of matches and their results. Tickets and
 * rules are not here; a definition is stored as bytes. The engine's thread owns everything.
 * {@link io.muster.master.engine.match.Matchmaking} is the only entry point.
 */
package io.muster.master.engine.match;
