/**
 * The spool: a log on the game node's disk with the writes that the store has not confirmed. This package knows no
 * messages. Its methods block on the disk, so all objects are owned by the spool's thread.
 */
package io.muster.game.spool;
