/** Tradable assets, and the balances that games see, in the simulated world. Owned by the simulation's thread. */
package io.muster.failover.simulation.asset;
