package io.muster.failover.simulation.friend;

import io.muster.codecs.FriendRelation;
import io.muster.failover.simulation.runtime.InvariantViolation;
import io.muster.world.friend.FriendLists;

import java.util.Map;

/** Both accounts of a pair see the same relation, and a block excludes any other relation, at every moment. */
record FriendshipMutual(FriendLists lists)
{
    /** Checks the relations of one account, unless the store is away. */
    void check(final long accountId)
    {
        relationsOf(accountId).forEach((otherId, relation) ->
        {
            final FriendRelation seen = relationsOf(otherId).getOrDefault(accountId, FriendRelation.NONE);
            final boolean isMutual = switch (relation)
            {
                case INCOMING -> seen == FriendRelation.OUTGOING;
                case OUTGOING -> seen == FriendRelation.INCOMING;
                case BLOCKED -> seen == FriendRelation.NONE || seen == FriendRelation.BLOCKED;
                default -> seen == relation;
            };
            InvariantViolation.check(isMutual, "FriendshipMutual",
                "account " + accountId + " has " + otherId + " as " + relation + ", and is " + seen + " there");
        });
    }

    Map<Long, FriendRelation> relationsOf(final long accountId)
    {
        return lists.relationsOf(accountId).exceptionally((away) -> Map.of()).join();
    }
}
