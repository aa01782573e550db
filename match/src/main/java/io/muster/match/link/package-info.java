/**
 * The messages that a match node sends: to the master, to session nodes, and to its capture. The match agent's thread
 * owns everything.
 */
package io.muster.match.link;
