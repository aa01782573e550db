/**
 * The log lines of games and services. The class loader of a jar gives its classes a
 * {@link io.muster.game.log.GameLogger} in place of each logger of the JDK and of SLF4J.
 * <p>
 * The thread of the game formats a line, and passes it to its {@link io.muster.game.runner.GameLog}. On a node, that
 * log queues the line for the thread of the {@link io.muster.game.log.LogWriter}. No thread of a game ever prints.
 */
package io.muster.game.log;
