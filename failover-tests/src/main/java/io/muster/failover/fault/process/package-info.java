/**
 * Faults of processes: killed, suspended or restarted. They require nothing else of the machine.
 * <p>
 * Owned by the main thread of the drill. No process stays suspended or stopped after an injection.
 */
package io.muster.failover.fault.process;
