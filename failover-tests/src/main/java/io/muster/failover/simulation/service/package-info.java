/** Calls, timers and trades of services in the simulated world. Owned by the simulation's thread. */
package io.muster.failover.simulation.service;
