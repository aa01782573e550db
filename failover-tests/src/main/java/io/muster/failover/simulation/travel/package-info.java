/** Groups that travel in the simulated world. The thread of the simulation owns everything. */
package io.muster.failover.simulation.travel;
