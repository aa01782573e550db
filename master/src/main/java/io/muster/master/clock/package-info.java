/**
 * Comparison of this machine's wall clock with the timestamps of the log. The service's thread owns it. It only warns:
 * the engine never uses the wall clock.
 */
package io.muster.master.clock;
