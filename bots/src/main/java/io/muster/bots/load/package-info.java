/**
 * The shape of the load that simulated players generate, and its measurement second by second.
 * <p>
 * Owned by the thread that polls the simulation. A finished {@code LoadInterval} may be passed to another thread.
 */
package io.muster.bots.load;
