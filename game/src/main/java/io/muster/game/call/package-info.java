/**
 * Runs the methods of services for the world nodes. The game agent's thread passes the messages in and out, and the
 * methods run on threads of their own, so that none delays a tick.
 */
package io.muster.game.call;
