/**
 * Runs an instance on two nodes. The primary streams its steps to the standby, which repeats them and sends nothing.
 * What a step emits leaves the primary only after the standby has applied that step. See
 * docs/internals/standbys.md.
 * <p>
 * The disk of the node is a standby too: of every instance at a planned stop, and of a durable instance all the time.
 * <p>
 * A worker's thread owns all objects here. They receive the master's events about pairs, StandbySteps and StandbyAck,
 * and never decide a takeover: only the master does.
 */
package io.muster.game.standby;
