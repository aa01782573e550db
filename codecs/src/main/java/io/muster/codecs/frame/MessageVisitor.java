package io.muster.codecs.frame;

import org.agrona.DirectBuffer;

/**
 * Receives the fields of a message in the order of the schema, without those that the message's version does not have.
 * {@link FrameSchema#visit} calls it only for complete messages.
 */
public interface MessageVisitor
{
    /** Begins a message. */
    void onMessage(String name);

    /** Ends the message. */
    void onMessageEnd();

    /** A signed number, or an unsigned one with less than 64 bits. */
    void onNumber(String field, long value);

    /** An unsigned number with 64 bits, such as a bit set. */
    void onUnsigned(String field, long value);

    /** A floating-point number, which may be NaN or infinite. */
    void onDecimal(String field, double value);

    /** The number of a {@link io.muster.codecs.Keyword}, which may be invalid. */
    void onKeyword(String field, long value);

    /**
     * A value of an enum.
     *
     * @param name of the value, or null if this version of the schema does not know it.
     */
    void onChoice(String field, String name, long value);

    /** UTF-8 text; text of a fixed length comes without its padding. */
    void onText(String field, DirectBuffer buffer, int index, int length);

    /** Opaque bytes. */
    void onBytes(String field, DirectBuffer buffer, int index, int length);

    /** Bytes that should be a complete message, header first; they may be anything. */
    void onNested(String field, DirectBuffer buffer, int index, int length);

    /** The length of bytes or of a number that must not be printed, such as a key. */
    void onSecret(String field, int length);

    /** Begins a repeating group. */
    void onGroup(String field, int count);

    /** Begins an entry of a group. */
    void onEntry(int index);

    /** Ends an entry. */
    void onEntryEnd();

    /** Ends the group. */
    void onGroupEnd();
}
