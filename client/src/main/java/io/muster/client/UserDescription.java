package io.muster.client;

/**
 * The state of a user in a replica of the master.
 *
 * @param position   the log position at which it was read.
 * @param userId     the player's own user.
 * @param requestSeq the last request that was applied.
 * @param eventSeq   the last event of the user.
 * @param instanceId the instance in which the user has a seat, or 0.
 * @param seat       the seat, if there is one.
 */
public record UserDescription(long position, long userId, long requestSeq, long eventSeq, long instanceId, int seat)
{
}
