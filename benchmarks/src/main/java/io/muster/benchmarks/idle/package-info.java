/**
 * The processor time of a cluster without players. Reads Linux' accounts in {@code /proc} at the beginning and the end
 * of a period, and then measures how fast the idle cluster replies. Owned by the main thread.
 */
package io.muster.benchmarks.idle;
