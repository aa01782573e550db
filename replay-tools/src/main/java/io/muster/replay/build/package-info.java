/**
 * Compares two builds of the engine on one log. Owned by the tool's only thread.
 */
package io.muster.replay.build;
