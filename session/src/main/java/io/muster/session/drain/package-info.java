/**
 * The drain of this session node: its players are moved to other nodes, so that it can stop. The session agent's thread
 * owns everything here.
 */
package io.muster.session.drain;
