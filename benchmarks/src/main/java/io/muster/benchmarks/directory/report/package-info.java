/**
 * The results of measurements, and their presentation as a table with targets, as JSON, and as a plot.
 * <p>
 * Used only by the main thread.
 */
package io.muster.benchmarks.directory.report;
