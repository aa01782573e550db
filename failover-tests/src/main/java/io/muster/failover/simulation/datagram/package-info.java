/** Players whose connections have datagrams beside them. Runs on the thread of the simulation. */
package io.muster.failover.simulation.datagram;
