/**
 * The game agent: it exchanges commands and events with the master, and packets with session nodes.
 * <pre>
 *   master ──link──> EventRouter ──┐                 ┌──> commands ──link──> master
 *                                  ├──> WorkerPool ──┤
 *   session nodes ──> PacketRouter ┘                 └──> packets ──> session nodes
 * </pre>
 * Handles NodeUp and NodeGone itself. {@link io.muster.game.host.GameHost} creates the agent and its workers, for a
 * node and for simulations. One thread owns the agent and all objects that it uses; it never calls a game.
 */
package io.muster.game.host;
