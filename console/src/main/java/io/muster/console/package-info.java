/**
 * The {@code muster} command, with one class per subcommand.
 * <p>
 * Receives a command line and the results of simulated players. Prints status lines, a verdict or JSON, and controls
 * processes through {@link io.muster.operations.local}.
 * <p>
 * Owned by the main thread; simulated players run on threads of the client module.
 * <p>
 * Never relies on a server's report about what a player received.
 */
package io.muster.console;
