/**
 * Attacks on the ports between the nodes, by a program that does not have the cluster's key.
 * <p>
 * Its datagrams are written without Aeron, so no rule of a media driver limits them. Owned by the main thread of the
 * drill or test.
 */
package io.muster.failover.fault.peer;
