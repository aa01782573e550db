/**
 * Friends, blocks and presence. The node loads the list of each account from a world node, at the login and whenever
 * the master reports a change. It copies the blocks to the master, and reads the presence of friends from the replicas.
 * <p>
 * The session agent's thread owns everything. Only a changed list allocates.
 */
package io.muster.session.friend;
