/**
 * Reads the files and numbers that people write, as editors and Windows save them. The calling thread owns a reader.
 * A message names the file and the cause; {@link io.muster.node.text.TextFile} never quotes the contents.
 */
package io.muster.node.text;
