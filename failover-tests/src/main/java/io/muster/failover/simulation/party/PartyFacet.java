package io.muster.failover.simulation.party;

import io.muster.client.facet.FacetChannel;
import io.muster.client.party.Party;
import io.muster.client.party.PartyEvent;
import io.muster.client.party.PartyListener;
import io.muster.client.party.PartyOptions;
import io.muster.client.party.PartySession;
import io.muster.client.party.PlayerParty;
import io.muster.client.request.InstanceOptions;
import io.muster.client.room.RoomAccess;
import io.muster.client.room.RoomQuery;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.PartyChangedDecoder;
import io.muster.codecs.PartyInvitationsChangedDecoder;
import io.muster.codecs.PartyMembersNamedDecoder;
import io.muster.codecs.PartyRequestAppliedDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.failover.simulation.model.ModelInstance;
import io.muster.failover.simulation.player.PlayerFacet;
import io.muster.failover.simulation.player.SimulatedPlayer;
import io.muster.failover.simulation.runtime.InvariantViolation;
import io.muster.failover.simulation.runtime.SeededRandom;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;

/** The party of a simulated player, on the SDK's facet. */
public final class PartyFacet implements PlayerFacet, FacetChannel, PartyListener
{
    private static final InstanceOptions ROOM = InstanceOptions.DEFAULT.seats(SquadGame.SEATS);

    final SimulatedPlayer player;
    /** The changes that the listener has received. */
    final List<PartyEvent> events = new ArrayList<>();
    /** The code with which a request was last refused. */
    RefusalCode refusal = RefusalCode.NONE;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final PartyFeature feature;
    private PartySession session;
    private long lastPartyId;
    private Party latest;
    private long roomId;

    PartyFacet(final PartyFeature feature, final SimulatedPlayer player)
    {
        this.feature = feature;
        this.player = player;
        forget();
    }

    /** Loses all that the SDK knows about the party, as a restart of the client does. */
    public void forget()
    {
        session = new PartySession(this, (request, listener) ->
        {
            if (!player.facet(MemberTickets.class).orElseThrow().submitForParty(request))
            {
                session.cancelTicket();
            }
        });
        session.listen(this);
    }

    /** Returns the SDK's facet. */
    public PlayerParty party()
    {
        return session;
    }

    /** Neighbours have the same skill in matchmaking, so most parties are of neighbours. */
    @Override
    public void act(final SeededRandom random)
    {
        final int index = random.perMille(700) ? player.index() ^ 1 : random.below(feature.players.size());
        final PartyFacet other = feature.players.get(index % feature.players.size());
        final Party party = session.current().orElse(null);
        if (party == null)
        {
            enter(other, random);
        }
        else if (player.instanceId() != 0 && !player.keepsTicket() && random.perMille(700))
        {
            player.leave();
        }
        else if (party.leaderId() == player.userId() && random.perMille(700))
        {
            lead(party, other, random);
        }
        else
        {
            change(party.members().get(random.below(party.members().size())).userId(), other, random);
        }
    }

    /** Accepts all invitations at once. */
    private void enter(final PartyFacet other, final SeededRandom random)
    {
        final String code = other.session.current().map(Party::code).orElse("");
        if (!session.invitations().isEmpty() && random.perMille(150))
        {
            session.decline(session.invitations().get(0).partyId());
        }
        else if (!session.invitations().isEmpty())
        {
            session.invitations().forEach((it) -> session.accept(it.partyId()));
        }
        else if (!code.isEmpty())
        {
            session.joinByCode(code);
        }
        else if (random.perMille(400))
        {
            session.create(new PartyOptions(2 + random.below(4), random.perMille(700), random.perMille(100)));
        }
    }

    private void lead(final Party party, final PartyFacet other, final SeededRandom random)
    {
        switch (party.members().size() == 1 && random.perMille(800) ? 0 : random.below(7))
        {
            case 0 -> session.invite(other.player.userId());
            case 1 -> session.rooms().joinOrCreate(SquadGame.NAME, ROOM);
            case 2 -> session.rooms().create(SquadGame.NAME, ROOM, RoomAccess.LISTED);
            case 3 -> session.rooms().join(RoomQuery.of(SquadGame.NAME));
            case 4 -> session.rooms().join(feature.players.get(random.below(feature.players.size())).roomId);
            default -> session.submitTicket("teams");
        }
    }

    /** Members try the requests of the leader too. */
    private void change(final long memberId, final PartyFacet other, final SeededRandom random)
    {
        switch (random.below(14))
        {
            case 0 -> session.leave();
            case 1 -> session.kick(memberId);
            case 2 -> session.promote(memberId);
            case 3 -> session.withdraw(other.player.userId());
            case 4 -> session.setOpen(random.perMille(700));
            case 5 -> session.share(new byte[random.below(257)]);
            case 6 -> session.cancelTicket();
            case 7 -> player.disconnect();
            default -> session.setReady(random.perMille(800));
        }
    }

    @Override
    public void onFrame(final int templateId, final DirectBuffer frame)
    {
        switch (templateId)
        {
            case PartyRequestAppliedDecoder.TEMPLATE_ID ->
                session.on(new PartyRequestAppliedDecoder().wrapAndApplyHeader(frame, 0, header));
            case PartyChangedDecoder.TEMPLATE_ID ->
                session.on(new PartyChangedDecoder().wrapAndApplyHeader(frame, 0, header));
            case PartyMembersNamedDecoder.TEMPLATE_ID ->
                session.on(new PartyMembersNamedDecoder().wrapAndApplyHeader(frame, 0, header));
            case PartyInvitationsChangedDecoder.TEMPLATE_ID ->
                session.on(new PartyInvitationsChangedDecoder().wrapAndApplyHeader(frame, 0, header));
            default ->
            {
                // The frame is not about parties.
            }
        }
    }

    @Override
    public void onChanged(final Party party, final PartyEvent event)
    {
        InvariantViolation.check(
            latest == null || latest.partyId() != party.partyId() || latest.revision() <= party.revision(),
            "PartyStateAgrees", "player " + player.index() + " gets an older state of its party");
        latest = party;
        events.add(event);
        feature.onState(party);
    }

    @Override
    public boolean isGameOfParties(final String gameType)
    {
        return gameType.equals(SquadGame.NAME);
    }

    @Override
    public void onRequestRefused(final RefusalCode code)
    {
        refusal = code;
    }

    @Override
    public void onSeatGranted(final long eventSeq, final boolean isRequested)
    {
        final ModelInstance room = feature.world.checker().model().instance(player.instanceId());
        roomId = room != null && room.type() == SquadGame.TYPE ? room.id() : roomId;
    }

    @Override
    public void onWelcome(final long eventSeq)
    {
        session.onWelcome(eventSeq);
    }

    @Override
    public void onUserRemoved()
    {
        session.onUserGone(RefusalCode.LOGGED_OUT);
    }

    /** Returns 0, since nothing here needs the number. */
    @Override
    public long request(final DirectBuffer message, final int length)
    {
        player.request((requestSeq) ->
        {
            final UnsafeBuffer frame = new UnsafeBuffer(new byte[length]);
            frame.putBytes(0, message, 0, length);
            frame.putLong(MessageHeaderDecoder.ENCODED_LENGTH, requestSeq, ByteOrder.LITTLE_ENDIAN);
            return frame;
        });
        return 0;
    }

    @Override
    public long requestAnyInstance(final DirectBuffer message, final int length)
    {
        return request(message, length);
    }

    @Override
    public boolean acceptReply(final long eventSeq, final long requestSeq)
    {
        return player.onEvent(eventSeq, requestSeq);
    }

    @Override
    public boolean acceptEvent(final long eventSeq)
    {
        return player.onEvent(eventSeq, 0);
    }

    @Override
    public boolean isKnown(final int templateId)
    {
        return true;
    }

    @Override
    public long query(final DirectBuffer message, final int length)
    {
        throw new UnsupportedOperationException("parties have no queries");
    }

    @Override
    public boolean acceptResult(final long queryId)
    {
        return false;
    }

    @Override
    public long eventSeq()
    {
        return player.eventSeq();
    }

    @Override
    public long nowNs()
    {
        return feature.world.schedule().nowNs();
    }

    @Override
    public void send(final DirectBuffer message, final int length)
    {
        player.send(message, length);
    }

    /** Returns the id of the player's party, or of the party that it has left last; 0 before the first. */
    public long lastPartyId()
    {
        lastPartyId = session.current().map(Party::partyId).orElse(lastPartyId);
        return lastPartyId;
    }
}
