/** Tests of the arithmetic; failover-tests runs the whole benchmark. */
package io.muster.benchmarks.capture;
