/** Tests of the comparison of engines; failover-tests runs the whole benchmark. */
package io.muster.benchmarks.directory;
