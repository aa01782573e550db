/**
 * Runs and explains tickets from files and captures, with the pool of a node but without a server. The calling thread
 * owns each object.
 */
package io.muster.match.offline;
