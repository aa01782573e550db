/**
 * The master's part of the event stream: it puts logins, results and the ends of nodes into the feed, while the world
 * nodes have a sink. It begins at feature level 5.
 * <p>
 * The engine's thread owns everything. A command is never refused because of the stream.
 */
package io.muster.master.engine.stream;
