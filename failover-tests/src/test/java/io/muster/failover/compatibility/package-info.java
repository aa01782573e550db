/** Programs and scripts of the last release, with the present build. The test's thread owns everything. */
package io.muster.failover.compatibility;
