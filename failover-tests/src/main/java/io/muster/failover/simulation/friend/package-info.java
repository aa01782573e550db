/** Friends, blocks and presence in the simulated world. The simulation's one thread owns everything. */
package io.muster.failover.simulation.friend;
