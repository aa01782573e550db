/**
 * Pairs instances with standbys on other game nodes, lets a standby take over, and moves instances in the same way.
 * The steps of a game never pass through here. Owned by the engine's thread.
 */
package io.muster.master.engine.standby;
