package io.muster.game.shared;

/**
 * Marks a record with which a call asks a {@link SharedOwner}. The method with {@code Hook.ASKED} for that record
 * answers.
 *
 * @param <R> the result of that method; {@code Void} for none.
 */
public interface Question<R>
{
}
