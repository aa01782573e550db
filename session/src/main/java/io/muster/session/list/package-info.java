/**
 * Watched lists of rooms. The node polls a replica once for each distinct filter, however many players watch it, and
 * sends them the differences. Nothing here writes to the log. The session agent's thread owns everything.
 */
package io.muster.session.list;
