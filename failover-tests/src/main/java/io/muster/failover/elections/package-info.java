/**
 * {@code bench elections}: counts the needless elections of a cluster under full load (decision 0002). One thread
 * drives the load and reads the masters' status pages.
 */
package io.muster.failover.elections;
