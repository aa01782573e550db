/**
 * Inserts defects into the product, one at a time, to check that the simulation finds them. The sources are not
 * changed: the altered class is compiled separately, and comes first on the class path of a new process. Owned by the
 * calling thread.
 */
package io.muster.failover.simulation.mutant;
