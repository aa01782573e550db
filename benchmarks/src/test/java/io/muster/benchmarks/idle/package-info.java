/** Tests of the measurement of processor time. */
package io.muster.benchmarks.idle;
