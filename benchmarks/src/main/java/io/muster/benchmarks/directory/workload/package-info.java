/**
 * The workload, the same for every engine: the users, the queries and the updates.
 * <p>
 * Created and used by the main thread of each process.
 */
package io.muster.benchmarks.directory.workload;
