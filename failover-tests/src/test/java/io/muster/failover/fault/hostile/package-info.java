/** Tests of the players that attack a cluster in drills. Owned by the thread of each test. */
package io.muster.failover.fault.hostile;
