/**
 * The command {@code cache-classes}, which lets the JVMs of this installation start faster.
 * <p>
 * The main thread owns the command and prints its progress. Threads of the common pool create the files.
 */
package io.muster.console.cache;
