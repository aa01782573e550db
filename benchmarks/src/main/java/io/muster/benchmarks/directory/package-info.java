/**
 * Compares the master's directory engine with others, on the same machine with the same users, queries and results.
 * <p>
 * The main thread starts a process with one thread for each engine, in sequence. So neither the heap nor the compiled
 * code of one engine affects another.
 */
package io.muster.benchmarks.directory;
