package io.muster.client.friend;

import io.muster.codecs.FriendRelation;
import io.muster.codecs.player.Messages.FriendsListed;

import java.util.List;
import java.util.function.Function;

/**
 * The relations of an account, as ids of accounts in ascending order. An account is in at most one list.
 *
 * @param incoming the accounts whose requests wait for this player's answer.
 * @param outgoing the accounts that have not answered this player's request.
 * @param blocked  the accounts that this player has blocked.
 */
public record FriendList(List<Long> friends, List<Long> incoming, List<Long> outgoing, List<Long> blocked)
{
    static FriendList of(final FriendsListed message)
    {
        final Function<FriendRelation, List<Long>> with = (relation) -> message.relations().stream()
            .filter((it) -> it.relation() == relation).map(FriendsListed.RelationsEntry::accountId).toList();
        return new FriendList(with.apply(FriendRelation.FRIEND), with.apply(FriendRelation.INCOMING),
            with.apply(FriendRelation.OUTGOING), with.apply(FriendRelation.BLOCKED));
    }
}
