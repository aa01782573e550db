/**
 * The start and the stop of a process.
 * <pre>
 *   main ──> NodeProcess ──> Settings, Node (session, game, master) ──> AeronLauncher, agents
 * </pre>
 * Receives the command line and signals of the operating system. Prints one {@code ready} line, or one error line with
 * an exit status. The main thread owns everything here and never handles a message.
 */
package io.muster.node.process;
