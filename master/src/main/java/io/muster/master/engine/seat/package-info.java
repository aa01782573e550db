/**
 * Places instances on game nodes and gives their seats to users, at the request of a player or of a feature. The
 * engine's thread owns everything.
 */
package io.muster.master.engine.seat;
