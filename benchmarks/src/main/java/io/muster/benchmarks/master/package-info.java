/**
 * {@code muster bench master}: the master against raw Aeron Cluster and Redis, in one run on one machine.
 * <p>
 * Starts three replica processes of each cluster, in sequence, and generates load on the main thread: with the same
 * window, MTU, idle strategy and sync level for both.
 */
package io.muster.benchmarks.master;
