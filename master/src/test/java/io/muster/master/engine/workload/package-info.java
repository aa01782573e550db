/**
 * A long, realistic log for the engine, generated once and applied repeatedly in benchmarks and tests. The generator
 * reads the engine's events and replies as session and game nodes would.
 */
package io.muster.master.engine.workload;
