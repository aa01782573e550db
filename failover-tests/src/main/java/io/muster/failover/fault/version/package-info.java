/** The drill of deployments and rollbacks. The thread of the drill runs it, and one of its own polls its clients. */
package io.muster.failover.fault.version;
