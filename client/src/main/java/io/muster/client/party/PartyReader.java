package io.muster.client.party;

import io.muster.codecs.BooleanType;
import io.muster.codecs.Keyword;
import io.muster.codecs.PartyChangedDecoder;
import io.muster.codecs.PartyInvitationsChangedDecoder;
import io.muster.codecs.PartyMembersNamedDecoder;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Decodes the state of a party. The names of its members arrive in a message of their own, before the state. */
final class PartyReader
{
    private final Map<Long, PartyMember> named = new HashMap<>();

    void readNames(final PartyMembersNamedDecoder message)
    {
        named.clear();
        for (final PartyMembersNamedDecoder.MembersDecoder member : message.members())
        {
            named.put(
                member.userId(), new PartyMember(member.userId(), member.accountId(), member.name(), false, false));
        }
    }

    /**
     * Returns nothing if a name is missing. That happens to an old state from the mailbox, which the present state
     * follows.
     */
    Optional<Party> read(final PartyChangedDecoder message)
    {
        final List<PartyMember> members = new ArrayList<>();
        for (final PartyChangedDecoder.MembersDecoder entry : message.members())
        {
            final PartyMember member = named.get(entry.userId());
            if (member == null)
            {
                return Optional.empty();
            }
            members.add(new PartyMember(member.userId(), member.accountId(), member.name(),
                entry.isReady() == BooleanType.TRUE, entry.isAway() == BooleanType.TRUE));
        }
        final List<Long> invited = new ArrayList<>();
        message.invited().forEach((entry) -> invited.add(entry.userId()));
        final List<String> queues = new ArrayList<>();
        message.queues().forEach((entry) -> textOf(entry.queue()).ifPresent(queues::add));
        final byte[] shared = new byte[message.sharedLength()];
        message.getShared(shared, 0, shared.length);

        return Optional.of(new Party(
            message.partyId(),
            message.revision(),
            message.leaderId(),
            List.copyOf(members),
            List.copyOf(invited),
            message.sizeMax(),
            message.needsReady() == BooleanType.TRUE,
            textOf(message.code()).orElse(""),
            List.copyOf(queues),
            ByteBuffer.wrap(shared)));
    }

    private static Optional<String> textOf(final long keyword)
    {
        return Keyword.isKeyword(keyword) ? Optional.of(Keyword.text(keyword)) : Optional.empty();
    }

    static List<PartyInvitation> read(final PartyInvitationsChangedDecoder message)
    {
        final List<PartyInvitation> invitations = new ArrayList<>();
        message.invitations().forEach((it) -> invitations.add(
            new PartyInvitation(it.partyId(), it.leaderId(), it.leaderAccountId(), it.leaderName(), it.expiresInMs())));
        return List.copyOf(invitations);
    }
}
