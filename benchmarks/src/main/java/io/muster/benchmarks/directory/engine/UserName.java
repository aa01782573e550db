package io.muster.benchmarks.directory.engine;

import org.agrona.DirectBuffer;

/**
 * A name to look up, in the form that each engine takes, so that none is measured with a conversion.
 *
 * @param text   for Java collections and databases; it keeps its hash code after the first lookup.
 * @param buffer contains its bytes at an offset, as a message to the master does.
 */
public record UserName(String text, DirectBuffer buffer, int offset, int length)
{
}
