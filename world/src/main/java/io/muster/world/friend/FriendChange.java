package io.muster.world.friend;

import io.muster.codecs.FriendAction;
import io.muster.codecs.FriendRelation;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.FriendLimits;

import static io.muster.world.friend.FriendRefusal.require;

/**
 * An action of one account towards another, and its rules. Each action may be repeated.
 *
 * @param writer with the number the id of the player's call.
 * @param number 0 if no player has called.
 */
record FriendChange(long accountId, long otherId, FriendAction action, long writer, long number)
{
    /** True if the action adds a relation, and so needs the other account to exist. */
    boolean addsRelation()
    {
        return action == FriendAction.REQUEST || action == FriendAction.ACCEPT || action == FriendAction.BLOCK;
    }

    /**
     * Returns the friendship or request that the acting account has after the action.
     *
     * @throws FriendRefusal if the action is not allowed.
     */
    FriendRelation apply(final FriendRelation before, final FriendDocument own, final FriendDocument other)
    {
        require(!other.isErased || !addsRelation(), RefusalCode.ACCOUNT_UNKNOWN);
        return switch (action)
        {
            case REQUEST -> before == FriendRelation.NONE ? request(own, other) :
                before == FriendRelation.INCOMING ? befriend(own, other) : before;
            case ACCEPT ->
            {
                require(before == FriendRelation.INCOMING || before == FriendRelation.FRIEND,
                    RefusalCode.FRIEND_REQUEST_UNKNOWN);
                yield before == FriendRelation.FRIEND ? before : befriend(own, other);
            }
            case DECLINE -> before == FriendRelation.INCOMING ? FriendRelation.NONE : before;
            case REMOVE -> FriendRelation.NONE;
            case BLOCK ->
            {
                require(!changesBlocks(own) || own.blocked.size() < FriendLimits.BLOCKS_MAX, RefusalCode.BLOCKS_FULL);
                yield FriendRelation.NONE;
            }
            case UNBLOCK -> before;
            case SBE_UNKNOWN, NULL_VAL -> throw new FriendRefusal(RefusalCode.FRAME_MALFORMED);
        };
    }

    /** A blocked player gets the answer that any other player gets, and then sees a request that was declined. */
    private FriendRelation request(final FriendDocument own, final FriendDocument other)
    {
        require(!own.blocked.contains(otherId), RefusalCode.FRIEND_BLOCKED);
        requireRoomForFriend(own, other);
        require(own.hasRoomFor(FriendRelation.OUTGOING), RefusalCode.FRIEND_REQUESTS_FULL);
        require(other.hasRoomFor(FriendRelation.INCOMING), RefusalCode.OTHER_FRIENDS_FULL);
        return other.blocked.contains(accountId) ? FriendRelation.NONE : FriendRelation.OUTGOING;
    }

    private static FriendRelation befriend(final FriendDocument own, final FriendDocument other)
    {
        requireRoomForFriend(own, other);
        return FriendRelation.FRIEND;
    }

    private static void requireRoomForFriend(final FriendDocument own, final FriendDocument other)
    {
        require(own.hasRoomFor(FriendRelation.FRIEND), RefusalCode.FRIENDS_FULL);
        require(other.hasRoomFor(FriendRelation.FRIEND), RefusalCode.OTHER_FRIENDS_FULL);
    }

    boolean changesBlocks(final FriendDocument own)
    {
        return action == (own.blocked.contains(otherId) ? FriendAction.UNBLOCK : FriendAction.BLOCK);
    }

    /** Writes into the document of the acting account what only that account has: its blocks and its last call. */
    void record(final FriendDocument document)
    {
        if (document.owner != accountId)
        {
            return;
        }

        if (action == FriendAction.BLOCK)
        {
            document.blocked.add(otherId);
        }
        else if (action == FriendAction.UNBLOCK)
        {
            document.blocked.remove(otherId);
        }
        if (number != 0)
        {
            document.setCall(writer, number);
        }
    }
}
