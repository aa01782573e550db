package io.muster.game.purchase;

/**
 * The proof that a client has got from its store. A method may take a receipt as a parameter.
 *
 * @param proof Apple's transaction id; Google's purchase token; or for the pretended store a product, a slash and any
 *              id, such as {@code gems-500/1}.
 */
public record Receipt(AppStore store, String proof)
{
}
