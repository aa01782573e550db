package io.muster.game.service;

/**
 * The result of a game for one account.
 *
 * @param queue   empty for a room.
 * @param rank    from 1.
 * @param players the number of players in the result.
 */
public record MatchEnd(long instanceId, String game, String queue, int rank, int players)
{
}
