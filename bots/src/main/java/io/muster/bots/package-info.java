/**
 * Simulated players, and the verdict on the servers with which they played.
 * <pre>
 *   PlayerSimulation ──► SimulatedPlayer ──► GameStrategy ──► Player (the SDK)
 *                              │                                 │ frames
 *                              └──────────► Ledger ◄─────────────┘
 *                                             └──► Verdict ──► PlayerSimulationResult
 * </pre>
 * Owned by the thread that polls a {@link io.muster.bots.PlayerSimulation}. A ledger records what its player has sent
 * and received, from the frames themselves. It never relies on a server to judge the servers.
 */
package io.muster.bots;
