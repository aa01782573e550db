/**
 * Reads certificates and keys from PEM files, and notices a renewed certificate. The watcher has a thread of its own,
 * and any thread may read its result. A process that reads keys needs Bouncy Castle among its libraries.
 */
package io.muster.node.tls;
