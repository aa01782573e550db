/**
 * The cost of the generated frame check, beside a handwritten check of the same messages. Starts no process. Owned by
 * the main thread.
 */
package io.muster.benchmarks.frames;
