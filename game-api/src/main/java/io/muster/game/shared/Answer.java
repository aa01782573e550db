package io.muster.game.shared;

/**
 * The answer that a {@link SharedOwner} will give. A method returns this object, and its caller receives the result or
 * the refusal of the owner. What goes with the question leaves the account at once, and returns after a refusal.
 *
 * @param <R> the result, as clients see it.
 */
public interface Answer<R>
{
    /** Pays the owner. An amount of 0 does nothing. */
    Answer<R> paying(String asset, long amount);

    /** Gives the owner a document. The call is refused with {@code DOCUMENT_UNKNOWN} if there is no such document. */
    Answer<R> giving(Class<? extends Record> record, String name);
}
