package io.muster.client.party;

import io.muster.client.facet.Facet;
import io.muster.client.facet.FacetChannel;
import io.muster.client.room.PartyRooms;
import io.muster.client.room.RoomSession;
import io.muster.client.ticket.TicketListener;
import io.muster.client.ticket.TicketRequest;
import io.muster.codecs.Keyword;
import io.muster.codecs.NameStringEncoder;
import io.muster.codecs.PartyAction;
import io.muster.codecs.PartyBytesEncoder;
import io.muster.codecs.PartyChange;
import io.muster.codecs.PartyChangedDecoder;
import io.muster.codecs.PartyInvitationsChangedDecoder;
import io.muster.codecs.PartyMembersNamedDecoder;
import io.muster.codecs.PartyRequestAppliedDecoder;
import io.muster.codecs.QueueGroupEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.TicketAttributesEncoder;
import io.muster.codecs.match.PlayerAttributes;
import io.muster.codecs.player.Messages.AnswerPartyInvitation;
import io.muster.codecs.player.Messages.ChangeParty;
import io.muster.codecs.player.Messages.CreateParty;
import io.muster.codecs.player.Messages.InviteToParty;
import io.muster.codecs.player.Messages.JoinParty;
import io.muster.codecs.player.Messages.ShareWithParty;
import io.muster.codecs.player.Messages.SubmitPartyTicket;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** The facet of parties. Applications use it as {@link PlayerParty}. */
public final class PartySession implements PlayerParty, Facet
{
    private final PartyReader reader = new PartyReader();
    private final FacetChannel channel;
    private final BiConsumer<TicketRequest, TicketListener> tickets;
    private final PartyRooms rooms;
    private PartyListener listener = new PartyListener() { };
    private TicketListener ticketListener = new TicketListener() { };
    private PlayerAttributes attributes = new PlayerAttributes();
    private List<PartyInvitation> invitations = List.of();
    private Party party;
    private long welcomeEventSeq;
    private long submittedTicketId;

    /** @param tickets submits this player's part of a party's ticket. */
    public PartySession(final FacetChannel channel, final BiConsumer<TicketRequest, TicketListener> tickets)
    {
        this.channel = channel;
        this.tickets = tickets;
        rooms = new PartyRooms(channel);
    }

    @Override
    public void listen(final PartyListener newListener)
    {
        listener = Objects.requireNonNull(newListener);
    }

    @Override
    public Optional<Party> current()
    {
        return Optional.ofNullable(party);
    }

    @Override
    public List<PartyInvitation> invitations()
    {
        return invitations;
    }

    @Override
    public long create(final PartyOptions options)
    {
        return channel.request(
            new CreateParty().sizeMax(options.sizeMax()).isOpen(options.isOpen()).needsReady(options.needsReady()));
    }

    @Override
    public long invite(final long userId)
    {
        return channel.request(new InviteToParty().userId(userId));
    }

    @Override
    public long inviteAccount(final long accountId)
    {
        return channel.request(new InviteToParty().accountId(accountId));
    }

    /** Nobody has a name that is too long or empty, so the master refuses both alike. */
    @Override
    public long inviteByName(final String name)
    {
        final boolean fits = name.getBytes(StandardCharsets.UTF_8).length <= NameStringEncoder.lengthMaxValue();
        return channel.request(new InviteToParty().name(fits ? name : ""));
    }

    @Override
    public long withdraw(final long userId)
    {
        return change(PartyAction.WITHDRAW, userId);
    }

    @Override
    public long accept(final long partyId)
    {
        return channel.request(new AnswerPartyInvitation().partyId(partyId).isAccepted(true));
    }

    @Override
    public long decline(final long partyId)
    {
        return channel.request(new AnswerPartyInvitation().partyId(partyId).isAccepted(false));
    }

    @Override
    public long joinByCode(final String code)
    {
        return channel.request(new JoinParty().code(Keyword.text(RoomSession.codeOf(code))));
    }

    @Override
    public long leave()
    {
        return change(PartyAction.LEAVE, 0);
    }

    @Override
    public long kick(final long userId)
    {
        return change(PartyAction.KICK, userId);
    }

    @Override
    public long promote(final long userId)
    {
        return change(PartyAction.PROMOTE, userId);
    }

    @Override
    public long setReady(final boolean isReady)
    {
        return change(isReady ? PartyAction.READY : PartyAction.NOT_READY, 0);
    }

    @Override
    public long setOpen(final boolean isOpen)
    {
        return change(isOpen ? PartyAction.OPEN : PartyAction.CLOSE, 0);
    }

    @Override
    public long cancelTicket()
    {
        return change(PartyAction.CANCEL_TICKET, 0);
    }

    private long change(final PartyAction action, final long userId)
    {
        return channel.request(new ChangeParty().userId(userId).action(action));
    }

    @Override
    public long share(final byte[] bytes)
    {
        if (bytes.length > PartyBytesEncoder.lengthMaxValue())
        {
            throw new IllegalArgumentException("the data of a party has at most 256 bytes, not " + bytes.length);
        }
        return channel.request(new ShareWithParty().shared(bytes));
    }

    @Override
    public PartyRooms rooms()
    {
        return rooms;
    }

    @Override
    public void prepareTicket(final PlayerAttributes newAttributes, final TicketListener newListener)
    {
        newAttributes.encode(new TicketAttributesEncoder()); // Throws now, and not when the leader submits.
        ticketListener = Objects.requireNonNull(newListener);
        attributes = newAttributes;
    }

    @Override
    public long submitTicket(final String... queues)
    {
        if (queues.length < 1 || queues.length > QueueGroupEncoder.numInGroupMaxValue() ||
            !Stream.of(queues).allMatch(Keyword::isKeyword))
        {
            throw new IllegalArgumentException("a ticket has 1 to 4 queues of up to 12 characters");
        }

        return channel.request(new SubmitPartyTicket()
            .queues(Stream.of(queues).map((it) -> new SubmitPartyTicket.QueuesEntry().queue(it)).toList()));
    }

    public void on(final PartyRequestAppliedDecoder message)
    {
        if (channel.acceptReply(message.eventSeq(), message.requestSeq()))
        {
            channel.callback(() -> listener.onApplied(message.requestSeq()));
        }
    }

    public void on(final PartyMembersNamedDecoder message)
    {
        if (channel.acceptEvent(message.eventSeq()))
        {
            reader.readNames(message);
        }
    }

    /** A state from before the Welcome may be outdated, so it submits no ticket. The present state follows. */
    public void on(final PartyChangedDecoder message)
    {
        if (!channel.acceptEvent(message.eventSeq()))
        {
            return;
        }
        if (message.members().count() == 0)
        {
            forgetParty(message.change());
            return;
        }

        reader.read(message.sbeRewind()).ifPresent((state) ->
        {
            if (party != null && party.partyId() != state.partyId())
            {
                forgetParty(PartyChange.NONE);
            }
            party = state;
            if (message.eventSeq() > welcomeEventSeq)
            {
                followTicket(state, message.ticketId());
            }
            final PartyEvent event = new PartyEvent(message.change(), message.userId(), message.refusal());
            channel.callback(() -> listener.onChanged(state, event));
        });
    }

    private void followTicket(final Party state, final long ticketId)
    {
        if (ticketId > 0 && ticketId != submittedTicketId && !state.queues().isEmpty())
        {
            submittedTicketId = ticketId;
            final List<Long> userIds =
                state.members().size() == 1 ? List.of() : state.members().stream().map(PartyMember::userId).toList();
            channel.callback(
                () -> tickets.accept(new TicketRequest(ticketId, state.queues(), userIds, attributes), ticketListener));
        }
    }

    private void forgetParty(final PartyChange change)
    {
        final Party left = party;
        party = null;
        submittedTicketId = 0;
        if (left != null)
        {
            channel.callback(() -> listener.onLeft(left.partyId(), change));
        }
    }

    public void on(final PartyInvitationsChangedDecoder message)
    {
        if (channel.acceptEvent(message.eventSeq()))
        {
            replaceInvitations(PartyReader.read(message));
        }
    }

    private void replaceInvitations(final List<PartyInvitation> present)
    {
        final List<PartyInvitation> before = invitations;
        invitations = present;
        without(before, present).forEach((it) -> channel.callback(() -> listener.onInvitationEnded(it)));
        without(present, before).forEach((it) -> channel.callback(() -> listener.onInvited(it)));
    }

    private static Stream<PartyInvitation> without(final List<PartyInvitation> all, final List<PartyInvitation> others)
    {
        return all.stream().filter((it) -> others.stream().noneMatch((other) -> other.partyId() == it.partyId()));
    }

    @Override
    public void onWelcome(final long latestEventSeq)
    {
        welcomeEventSeq = latestEventSeq;
    }

    @Override
    public void onUserGone(final RefusalCode code)
    {
        forgetParty(PartyChange.GONE);
        replaceInvitations(List.of());
    }
}
