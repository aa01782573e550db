/** Tests of clusters in which some processes run this release and others the next one. */
package io.muster.failover.upgrade;
