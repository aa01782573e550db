/** Tests of the console that start no processes; failover-tests has those that do. */
package io.muster.console;
