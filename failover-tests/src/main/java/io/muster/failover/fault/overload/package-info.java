/** More players than the machine can serve. */
package io.muster.failover.fault.overload;
