/** Bans, mutes and kicks in the simulated world. The thread of the simulation owns all classes. */
package io.muster.failover.simulation.sanction;
