/**
 * The region of this node. Sends {@code SetRegion} to the master and {@code ProbeRegion} to the game nodes of other
 * regions, and receives {@code NodeLocated} and {@code RegionProbed}. A node without {@code node.region} sends nothing.
 * <p>
 * The session agent's thread owns everything here. Allocates only when a node is added.
 */
package io.muster.session.region;
