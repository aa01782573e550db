/**
 * The options and commands of load tests: the shape of the load, scripts from captures, and reports.
 * <p>
 * Owned by the thread of the command. The players have a thread of their own.
 */
package io.muster.console.load;
