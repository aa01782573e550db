/**
 * Generates frame checks, printers and sentences from the schemas. Runs before the codecs are compiled.
 * <pre>
 *   muster.xml ──> SBE's parser ──> tokens ──> SchemaModel ──> FramesSource ──> MusterFrames.java
 *                                        └──> SentencesSource ──> RefusalSentences.java
 * </pre>
 * Runs in one thread, in the build and in tests, and is not on the class path of any process.
 */
package io.muster.codecs.generator;
