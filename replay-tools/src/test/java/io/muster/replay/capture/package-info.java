/** Captures written by the real writer, and printed: complete, filtered, corrupt, and with messages of any content. */
package io.muster.replay.capture;
