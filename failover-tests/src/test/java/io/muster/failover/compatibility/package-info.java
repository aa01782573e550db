/**
 * Programs and scripts that were written against earlier releases, with the present build: clients with earlier schema
 * versions, and the names that operators use. The test's thread owns them.
 */
package io.muster.failover.compatibility;
