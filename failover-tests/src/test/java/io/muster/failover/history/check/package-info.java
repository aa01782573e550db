/** Tests of the checkers: against brute force, and with known violations. */
package io.muster.failover.history.check;
