package io.muster.codecs;

import java.util.List;

/**
 * The decoded content of a message, independent of the decoder.
 *
 * @param values {@code name=value} of each field, group size and data, in the order of the schema.
 * @param length of the message, header included, in bytes.
 */
record DecodedMessage(List<String> values, int length)
{
}
