package io.muster.master.engine.event;

import io.muster.codecs.ArrivalKind;
import io.muster.codecs.BooleanType;
import io.muster.codecs.EndInstanceEncoder;
import io.muster.codecs.GameTypes;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.OfferSeatEncoder;
import io.muster.codecs.SeatReason;
import io.muster.codecs.StartInstanceEncoder;
import io.muster.codecs.StopInstanceEncoder;
import io.muster.codecs.VacateSeatEncoder;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.GameTypeDirectory;
import io.muster.master.engine.directory.GuildMembers;
import io.muster.master.engine.directory.InstanceDirectory;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.NodeDirectory;
import io.muster.master.engine.directory.UserDirectory;
import org.agrona.DirectBuffer;

/** Sends events about instances and seats to game nodes. */
public final class GameEvents
{
    private static final int HEADER_BYTES = MessageHeaderEncoder.ENCODED_LENGTH;

    private final StartInstanceEncoder startInstance = new StartInstanceEncoder();
    private final StopInstanceEncoder stopInstance = new StopInstanceEncoder();
    private final EndInstanceEncoder endInstance = new EndInstanceEncoder();
    private final OfferSeatEncoder offerSeat = new OfferSeatEncoder();
    private final VacateSeatEncoder vacateSeat = new VacateSeatEncoder();
    private final NodeDirectory nodes;
    private final InstanceDirectory instances;
    private final UserDirectory users;
    private final GuildMembers members;
    private final GameTypeDirectory gameTypes;
    private final OutboxWriter outboxes;

    public GameEvents(final Directories directories, final OutboxWriter outboxes)
    {
        nodes = directories.nodes();
        instances = directories.instances();
        users = directories.users();
        members = directories.guildMembers();
        gameTypes = directories.gameTypes();
        this.outboxes = outboxes;
    }

    /** Starts the instance that a player has requested, or a layer. @param area a keyword, or 0. */
    public void startInstance(final int instance, final long seed, final InstanceRequest request, final long area)
    {
        writeStart(instance, seed, 0);
        startInstance.area(area);
        request.putInto(startInstance);
        outboxes.send(gameNodeOf(instance), HEADER_BYTES + startInstance.encodedLength());
    }

    /** Starts the room of a player. @param isServed true if a queue or an area creates instances of its game. */
    public void startRoom(final int instance, final long seed, final InstanceRequest request, final boolean isServed)
    {
        writeStart(instance, seed, 0);
        request.putInto(startInstance.isServed(isServed ? BooleanType.TRUE : BooleanType.FALSE));
        outboxes.send(gameNodeOf(instance), HEADER_BYTES + startInstance.encodedLength());
    }

    /** Starts the instance of a match. */
    public void startInstance(final int instance, final long seed, final long queue, final DirectBuffer parameters)
    {
        writeStart(instance, seed, queue);
        startInstance.attributesCount(0);
        startInstance.putParameters(parameters, 0, parameters.capacity());
        outboxes.send(gameNodeOf(instance), HEADER_BYTES + startInstance.encodedLength());
    }

    private void writeStart(final int instance, final long seed, final long queue)
    {
        startInstance.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header())
            .instanceId(instances.id(instance))
            .seed(seed)
            .seatsMax((short)instances.seatsMax(instance))
            .matchId(instances.matchId(instance))
            .queue(queue)
            .area(Keyword.NONE)
            .isServed(BooleanType.FALSE)
            .version(instances.versions().nameOf(instance))
            .code(instances.rooms().code(instance))
            .isPrivate(instances.rooms().isPrivate(instance) ? BooleanType.TRUE : BooleanType.FALSE)
            .isUnlisted(instances.rooms().isUnlisted(instance) ? BooleanType.TRUE : BooleanType.FALSE);
        GameTypes.put(
            outboxes.scratch(),
            HEADER_BYTES + StartInstanceEncoder.gameTypeEncodingOffset(),
            gameTypes.head(instances.type(instance)),
            gameTypes.tail(instances.type(instance)));
    }

    /** Asks the game node to end a game, and to release each seat after its last outputs. */
    public void endInstance(final int instance, final SeatReason reason, final DirectBuffer text)
    {
        endInstance.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header())
            .instanceId(instances.id(instance))
            .reason(reason)
            .putText(text, 0, text.capacity());
        outboxes.sendRequired(gameNodeOf(instance), HEADER_BYTES + endInstance.encodedLength());
    }

    public void stopInstance(final int instance)
    {
        stopInstance.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header()).instanceId(instances.id(instance));
        outboxes.sendRequired(gameNodeOf(instance), HEADER_BYTES + stopInstance.encodedLength());
    }

    /**
     * @param joinData of the player, the whole buffer.
     * @param ticket   the TicketAttributes of a matched player, the whole buffer; or empty.
     */
    public void offerSeat(
        final int user,
        final DirectBuffer joinData,
        final DirectBuffer ticket,
        final short team,
        final long partyId,
        final long fence,
        final ArrivalKind arrival,
        final OfferTerms terms)
    {
        final int instance = instances.byId(users.instanceId(user));
        final int member = members.byAccount(users.accountId(user));
        offerSeat.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header())
            .instanceId(instances.id(instance))
            .userId(users.id(user))
            .seat((short)users.seat(user))
            .team(team)
            .partyId(partyId)
            .eventSeq(users.eventSeq(user))
            .accountId(users.accountId(user))
            .fence(fence)
            .arrival(arrival)
            .guildId(member == GuildMembers.NONE ? 0 : members.guildId(member))
            .guildRank((short)(member == GuildMembers.NONE ? 0 : members.rank(member)))
            .putName(users.nameBuffer(user), users.nameOffset(user), users.nameLength(user))
            .putJoinData(joinData, 0, joinData.capacity())
            .putTicket(ticket, 0, ticket.capacity());
        terms.putInto(offerSeat);
        outboxes.send(gameNodeOf(instance), HEADER_BYTES + offerSeat.encodedLength());
    }

    public void vacateSeat(final int user, final int instance, final SeatReason reason)
    {
        vacateSeat.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header())
            .instanceId(instances.id(instance))
            .userId(users.id(user))
            .reason(reason);
        outboxes.sendRequired(gameNodeOf(instance), HEADER_BYTES + vacateSeat.encodedLength());
    }

    private Node gameNodeOf(final int instance)
    {
        return nodes.byId(instances.nodeId(instance));
    }
}
