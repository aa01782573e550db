/** Tests of match nodes against the rules of the store, in memory. The test's thread runs all of them. */
package io.muster.failover.rating;
