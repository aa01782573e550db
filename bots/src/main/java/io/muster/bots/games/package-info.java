/**
 * The sample games from the view of a player: strategies, and checks of the inputs that the games have applied.
 * <pre>
 *   SimulatedPlayer ──► GameStrategy ──► Player.input
 *                            └──► comparison of the sent inputs with the outputs
 * </pre>
 * Receives and sends the payloads of schema 902. Owned by the thread that polls the simulated players. The checks never
 * query a server, since the servers are under test.
 */
package io.muster.bots.games;
