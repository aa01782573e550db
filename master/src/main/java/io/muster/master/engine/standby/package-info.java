/**
 * Pairs instances with standbys on other game nodes, lets a standby take over, and moves instances in the same way.
 * The disk of a node is a standby too, from which saved games resume. The steps of a game never pass through here.
 * Owned by the engine's thread.
 */
package io.muster.master.engine.standby;
