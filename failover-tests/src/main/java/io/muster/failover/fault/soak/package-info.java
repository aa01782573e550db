/** The soak: overlapping faults and operations, while players use all features together. */
package io.muster.failover.fault.soak;
