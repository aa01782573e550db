/**
 * Checks and printers for the frames of all messages, generated from the schemas.
 * <p>
 * Each process checks every received frame before a decoder reads it:
 * <pre>
 *   private static final Flow RECEIVED = Flow.of("session>game");
 *   ...
 *   if (FRAMES.check(RECEIVED, buffer, offset, length) != RefusalCode.NONE) { count it, drop it; }
 * </pre>
 * {@link io.muster.codecs.frame.MusterFrames} is generated from {@code muster.xml}, and {@link
 * io.muster.codecs.frame.SamplesFrames} from {@code samples.xml}. A message that is added to a schema is checked
 * without any other change. Nothing here has state, so any thread may use it.
 */
package io.muster.codecs.frame;
