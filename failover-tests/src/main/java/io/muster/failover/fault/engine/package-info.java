/** The drill of engine servers, with a stand-in for an engine. The drill's thread owns the players. */
package io.muster.failover.fault.engine;
