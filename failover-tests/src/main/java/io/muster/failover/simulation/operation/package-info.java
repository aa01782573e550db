/**
 * Random messages of operators, and what must hold for the operations that they request. One thread runs a simulation.
 */
package io.muster.failover.simulation.operation;
