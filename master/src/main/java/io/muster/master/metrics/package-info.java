/**
 * The metrics that only a replica has.
 * <p>
 * The service's thread measures the engine, and the archive's thread the disk. The status page's threads read them.
 */
package io.muster.master.metrics;
