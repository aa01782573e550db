package io.muster.client.party;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * The state of a party. All members see the same state for the same revision.
 *
 * @param revision rises by one with each change.
 * @param leaderId the user id of one of the members.
 * @param members  in the order in which they joined.
 * @param invited  the user ids of the open invitations.
 * @param code     with which any player may join; empty if the party is closed.
 * @param queues   of the party's ticket; empty if it has none.
 * @param shared   the data from the leader, read-only.
 */
public record Party(
    long partyId,
    long revision,
    long leaderId,
    List<PartyMember> members,
    List<Long> invited,
    int sizeMax,
    boolean needsReady,
    String code,
    List<String> queues,
    ByteBuffer shared)
{
    /** Returns the data from the leader, with a position of its own. */
    @Override
    public ByteBuffer shared()
    {
        return shared.asReadOnlyBuffer();
    }

    /** Returns the member with a user id, if there is one. */
    public Optional<PartyMember> member(final long userId)
    {
        return members.stream().filter((member) -> member.userId() == userId).findFirst();
    }

    /** True if all members other than the leader are ready. */
    public boolean isReady()
    {
        return members.stream().allMatch((member) -> member.isReady() || member.userId() == leaderId);
    }
}
