/** Accounts with two devices that log in, sleep and return. Runs on the thread of the simulation. */
package io.muster.failover.simulation.device;
