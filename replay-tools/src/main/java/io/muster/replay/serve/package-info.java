/**
 * {@code muster replay serve}: shows a log on a page in a browser. The server's only thread owns the replayed master
 * and handles one request at a time.
 */
package io.muster.replay.serve;
