/**
 * {@code muster log dump} of the capture of a session or game node, a line per message. Reads the files of the capture
 * and never writes there. Owned by the tool's only thread.
 */
package io.muster.replay.capture;
