/**
 * The replies to browsers on the public port: the files of the page, and the read API. Event loops of the session node
 * pass the requests, and one thread of this package reads the files.
 */
package io.muster.server.page;
