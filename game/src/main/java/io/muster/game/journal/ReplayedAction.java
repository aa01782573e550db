package io.muster.game.journal;

/**
 * An action of a game in a replay.
 *
 * @param kind        such as {@code event}, {@code state}, {@code write}, {@code result} or {@code end}.
 * @param seat        the place that receives an event or a state, or -1 for all.
 * @param key         of a state.
 * @param payload     of an event, a state or a hand-over.
 * @param description in words, without the contents of the payload.
 */
public record ReplayedAction(String kind, int seat, int key, byte[] payload, String description)
{
}
