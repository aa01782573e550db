/**
 * Replays the master: the real engine at any position of a log that a replica has recorded.
 * Owned by the tool's only thread.
 */
package io.muster.replay.state;
