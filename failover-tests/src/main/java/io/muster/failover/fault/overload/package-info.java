/** More players than the machine can serve. The drill's thread owns everything but the threads of the crowds. */
package io.muster.failover.fault.overload;
