/**
 * The front node: a session node and a game node in one process. To the master and to operators they are two nodes,
 * each with its id, its status page and its capture. They share the media driver and the thread of their agents, and
 * exchange the packets of local seats through memory.
 */
package io.muster.server.front;
