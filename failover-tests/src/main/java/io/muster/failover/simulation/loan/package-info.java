/** Worlds in which the workers of front nodes borrow many sockets. One thread runs a simulation. */
package io.muster.failover.simulation.loan;
