/**
 * The soak: overlapping faults and operations, while players use all features together. The drill's thread owns the
 * schedule, and each disturbance has a thread of its own.
 */
package io.muster.failover.fault.soak;
