/** Tests of the local cluster that start no processes; failover-tests has those that do. */
package io.muster.operations.local;
