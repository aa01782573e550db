package io.muster.game;

import org.agrona.DirectBuffer;

/**
 * A stored document of an account. Immutable.
 *
 * @param version  rises with each write of the document; see {@link Change#ifVersion}.
 * @param contents opaque bytes. If the collection is {@link DocumentCollection#writable}, the player may have written
 *                 them, so the game must validate them.
 */
public record Document(String collection, String name, long version, DirectBuffer contents)
{
    /** Copies the contents. */
    public Document
    {
        contents = BufferCopies.of(contents, 0, contents.capacity());
    }

    /** Returns the contents, read as UTF-8. */
    public String text()
    {
        return contents.getStringWithoutLengthUtf8(0, contents.capacity());
    }
}
