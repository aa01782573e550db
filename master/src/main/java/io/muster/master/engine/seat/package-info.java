/**
 * Places instances on game nodes and gives their seats to users, for requests and for matches. The engine's thread owns
 * everything.
 */
package io.muster.master.engine.seat;
