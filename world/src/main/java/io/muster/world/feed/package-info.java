/**
 * The reading end of the master's feed. The agent's thread owns everything, and only looks at the futures that other
 * threads complete.
 */
package io.muster.world.feed;
