/**
 * Matchmaking: the tickets of the node's players. Match nodes keep tickets in memory only, so this node offers each
 * until it ends in the log. The session agent's thread owns everything.
 */
package io.muster.session.match;
