/**
 * Measures how long commands wait for the leader, as a client of the cluster outside of any node.
 * <p>
 * The thread of {@link io.muster.node.probe.ControlProbe} owns the commands until the measurement ends.
 */
package io.muster.node.probe;
