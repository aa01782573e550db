/**
 * The commands for queues and matches. They use the pages of the match nodes, which check definitions and send changes
 * to the master. The calling thread owns each object.
 */
package io.muster.console.match;
