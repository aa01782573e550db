/**
 * Tests that kill nodes, or send malformed messages to them, while players play on a real cluster. Owned by the test's
 * thread.
 */
package io.muster.failover.node;
