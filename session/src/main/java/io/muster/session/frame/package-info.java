/**
 * Checks of the frames that players send, and refusals.
 * <pre>
 *   frame ──> FrameCheck ──> a message whose fields can be decoded, or a RefusalCode
 *   RefusalCode ──> RefusalPublisher ──> Refused or Closing, with its sentence, counted
 * </pre>
 * There are two kinds of malformed frames:
 * <ul>
 *   <li><b>The frame is malformed, but its end is known</b> (another schema, an unknown template, a message that is
 *       truncated, too long or out of range). It is dropped, the reply is {@code Refused}, and the connection stays
 *       open. A connection with too many of them is closed with the last code.</li>
 *   <li><b>The end of the frame is unknown or implausible</b> (no framing header, a length above the limit, a WebSocket
 *       message that is not binary, bytes that are not WebSocket). Nothing after it can be read, so {@code Closing} is
 *       sent with the code, and the connection is closed.</li>
 * </ul>
 * Used by the event loops and by the session agent. Each has its own instances, except for the shared counters. Nothing
 * here throws on malformed bytes, does I/O, reads a clock, or allocates after the start.
 */
package io.muster.session.frame;
