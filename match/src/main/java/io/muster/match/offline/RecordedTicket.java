package io.muster.match.offline;

import io.muster.codecs.match.BlockedIds;
import io.muster.codecs.match.TextHash;
import io.muster.match.rule.RuleSet;
import io.muster.match.ticket.AttributeReader;
import io.muster.match.ticket.Member;
import org.agrona.DirectBuffer;

import java.util.List;
import java.util.function.LongUnaryOperator;

/**
 * A ticket from a file or a capture.
 *
 * @param cancelledMs the time at which its players gave up, or {@link #NEVER}.
 */
public record RecordedTicket(String name, long createdMs, long cancelledMs, List<RecordedPlayer> players)
{
    public static final long NEVER = Long.MAX_VALUE;

    /**
     * A player.
     *
     * @param playerId the text by which block lists and rules name it.
     * @param ownerId  its account, by which the blocked accounts of other players name it; or 0.
     */
    public record RecordedPlayer(
        long userId,
        String playerId,
        DirectBuffer attributes,
        double rating,
        long lastMatchId,
        long ownerId,
        long[] blockedAccounts)
    {
        /** Creates a player without an account. */
        public RecordedPlayer(
            final long userId,
            final String playerId,
            final DirectBuffer attributes,
            final double rating,
            final long lastMatchId)
        {
            this(userId, playerId, attributes, rating, lastMatchId, 0, BlockedIds.NONE);
        }
    }

    /**
     * Returns its linked members.
     *
     * @throws IllegalArgumentException if the rules refuse their attributes.
     */
    public Member membersFor(final RuleSet rules)
    {
        return membersFor(rules, (userId) -> 0);
    }

    /** @param lastMatches gives the last match of a user, or 0, for players that have no recorded match. */
    Member membersFor(final RuleSet rules, final LongUnaryOperator lastMatches)
    {
        Member first = null;
        for (int i = players.size() - 1; i >= 0; i--)
        {
            final RecordedPlayer player = players.get(i);
            final Member member = new Member();
            member.userId = player.userId;
            member.ownerId = player.ownerId;
            member.blockedAccounts = player.blockedAccounts;
            member.createdMs = createdMs;
            member.next = first;
            first = member;
            final String problem = rules.reader.read(member, player.attributes, player.rating,
                player.lastMatchId != 0 ? player.lastMatchId : lastMatches.applyAsLong(player.userId));
            if (problem != null)
            {
                throw new IllegalArgumentException(problem);
            }
            member.values[AttributeReader.PLAYER_ID_SLOT] = TextHash.of(player.playerId);
        }
        return first;
    }
}
