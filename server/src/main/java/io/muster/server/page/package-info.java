/**
 * The replies to browsers on the public port: the files of the page, and the read API. Event loops of the session node
 * pass the requests, and the thread of the page finds and reads the files. Further threads hash and compress files, so
 * that a large file holds up no other reply. The manual of {@code dev} has a port and an event loop of its own.
 */
package io.muster.server.page;
