/**
 * The timestamps of the log and this machine's wall clock, which the engine never uses. The service's thread owns the
 * watch, which only warns. The thread of the consensus module owns the clock of a lone server.
 */
package io.muster.master.clock;
