package io.muster.game.store;

import io.muster.codecs.RefusalCode;
import io.muster.game.Destination;

/**
 * The part of an offer that is about a group.
 *
 * @param groupSize   the number of offers with the id that the game takes all or none; 0 for a player that comes alone.
 * @param refusal     the reason for which a member returns to the game that has sent its group; otherwise NONE.
 * @param destination of that failed transfer.
 */
public record Journey(long groupId, int groupSize, RefusalCode refusal, Destination destination)
{
    public static final Journey NONE = new Journey(0, 0, RefusalCode.NONE, Destination.instance(0));

    public boolean isOfGroup()
    {
        return groupSize > 1;
    }
}
