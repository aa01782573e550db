/**
 * The match node: receives tickets from session nodes, and sends matches to the master. One agent thread owns all
 * ranges of the node. The threads of the status page hand their requests to it.
 */
package io.muster.match;
