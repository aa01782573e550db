/**
 * Random commands for one engine, without nodes and network, whose events and state must be those of the model. Owned
 * by the thread of the test.
 */
package io.muster.failover.simulation.model;
