/** Clients with earlier schema versions, on a cluster of the present version. The test's thread owns them. */
package io.muster.failover.compatibility;
