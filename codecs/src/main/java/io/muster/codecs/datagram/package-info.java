/**
 * The datagram path beside a player's connection, which session nodes and the Java SDK run alike.
 * docs/reference/datagrams.md specifies it. Each object belongs to one thread, reads no clock, and allocates nothing.
 */
package io.muster.codecs.datagram;
