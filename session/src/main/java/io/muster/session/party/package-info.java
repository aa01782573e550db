/** The parties of the node's players, which the master reports. The session agent's thread owns everything. */
package io.muster.session.party;
