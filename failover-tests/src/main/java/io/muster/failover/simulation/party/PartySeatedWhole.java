package io.muster.failover.simulation.party;

import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.OfferSeatDecoder;
import io.muster.codecs.SeatGrantedDecoder;
import io.muster.codecs.frame.FrameSchema;
import io.muster.failover.simulation.invariant.Invariant;
import io.muster.failover.simulation.log.LogEntry;
import io.muster.failover.simulation.log.SimulatedReplica;
import io.muster.failover.simulation.model.MasterModel;
import io.muster.failover.simulation.scan.TableScan;
import io.muster.master.engine.command.ApplyResult;
import io.muster.master.engine.event.EventObserver;
import io.muster.master.engine.mailbox.MailboxMessage;
import org.agrona.DirectBuffer;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * An entry that offers a seat to a user as a member of a party offers seats in that instance to all members. An entry
 * that grants one of these seats grants all of them.
 */
final class PartySeatedWhole implements Invariant, EventObserver
{
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    /** The seats that each user waits for together with its party, by the user's id. */
    private final Map<Long, List<UserSeat>> waiting = new HashMap<>();
    private final Set<UserSeat> offered = new HashSet<>();
    private final Set<UserSeat> granted = new HashSet<>();
    private final List<UserSeat> offersDue = new ArrayList<>();
    private final List<UserSeat> grantsDue = new ArrayList<>();
    private TableScan members;
    private TableScan areas;
    private int seatsWithOthers;

    private record UserSeat(long userId, long instanceId)
    {
    }

    @Override
    public void onStart(final MasterModel model)
    {
        members = new TableScan(model.engine(), "party-users");
        areas = new TableScan(model.engine(), "areas");
        model.observe(this);
    }

    @Override
    public void onEvent(final int nodeId, final DirectBuffer event, final int length)
    {
        // A member that travels alone has its party in the offer too. GroupTravelsWhole checks a world with areas.
        if (FrameSchema.templateId(event, 0) != OfferSeatDecoder.TEMPLATE_ID || !areas.ids().isEmpty())
        {
            return;
        }

        final OfferSeatDecoder offer = new OfferSeatDecoder().wrapAndApplyHeader(event, 0, header);
        final List<UserSeat> party = offer.partyId() <= 0 ? List.of() : members.ids().stream()
            .filter((userId) -> members.get(userId, "party") == offer.partyId())
            .map((userId) -> new UserSeat(userId, offer.instanceId())).toList();
        waiting.put(offer.userId(), party);
        offered.add(new UserSeat(offer.userId(), offer.instanceId()));
        offersDue.addAll(party);
    }

    @Override
    public void onUserMessage(final long userId, final MailboxMessage message)
    {
        if (FrameSchema.templateId(message.buffer(), 0) == SeatGrantedDecoder.TEMPLATE_ID)
        {
            final List<UserSeat> party = waiting.getOrDefault(userId, List.of());
            granted.add(new UserSeat(
                userId, new SeatGrantedDecoder().wrapAndApplyHeader(message.buffer(), 0, header).instanceId()));
            grantsDue.addAll(party);
            seatsWithOthers += party.size() > 1 ? 1 : 0;
        }
    }

    @Override
    public void onWitnessed(
        final SimulatedReplica replica, final LogEntry entry, final ApplyResult outcome, final ApplyResult expected)
    {
        if (!offered.containsAll(offersDue) || !granted.containsAll(grantsDue))
        {
            throw violation("%s offers %s of %s, and grants %s of %s", entry, offered, offersDue, granted, grantsDue);
        }
        offered.clear();
        granted.clear();
        offersDue.clear();
        grantsDue.clear();
    }

    /** Returns the number of seats that were granted to members of parties of two or more. */
    int seatsWithOthers()
    {
        return seatsWithOthers;
    }
}
