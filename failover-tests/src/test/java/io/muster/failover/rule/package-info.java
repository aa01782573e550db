/** The results of the model of the commit rule. */
package io.muster.failover.rule;
