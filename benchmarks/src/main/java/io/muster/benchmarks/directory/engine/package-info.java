/**
 * The compared engines: the master's table and its competitors, behind a common interface. Each has the best indexes
 * that it offers for the queries.
 * <p>
 * A process has one engine, owned by its main thread.
 */
package io.muster.benchmarks.directory.engine;
