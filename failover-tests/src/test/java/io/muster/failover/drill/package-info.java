/** Tests of the drill: its options, its report, and the effect of its faults. */
package io.muster.failover.drill;
