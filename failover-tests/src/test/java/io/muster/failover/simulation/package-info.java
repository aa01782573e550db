/** Tests of the simulation: it is reproducible, it finds defects, and the invariants hold. */
package io.muster.failover.simulation;
