/**
 * Games that the real workers run in a simulation, with ledgers of their inputs. Owned by the one thread of the
 * simulation.
 */
package io.muster.failover.simulation.game;
