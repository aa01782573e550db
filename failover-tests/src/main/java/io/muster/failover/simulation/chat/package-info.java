/** Chat in the simulated world: the SDK's own facet in each player, and the invariant ChannelOrder. One thread. */
package io.muster.failover.simulation.chat;
