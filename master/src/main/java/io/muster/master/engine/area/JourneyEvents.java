package io.muster.master.engine.area;

import io.muster.codecs.GameTypes;
import io.muster.codecs.HandOverGroupEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RequestGroupTransferDecoder;
import io.muster.codecs.TransferFailedEncoder;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.GameTypeDirectory;
import io.muster.master.engine.directory.InstanceDirectory;
import io.muster.master.engine.directory.NodeDirectory;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.event.Events;
import io.muster.master.engine.event.OutboxWriter;
import io.muster.master.engine.event.PlayerMessages;
import io.muster.master.engine.event.UserEvents;
import io.muster.master.engine.mailbox.MailboxMessage;
import org.agrona.DirectBuffer;
import org.agrona.collections.IntArrayList;
import org.agrona.collections.LongArrayList;

import static io.muster.master.engine.area.TravellerDirectory.JOURNEY;
import static io.muster.master.engine.area.TravellerDirectory.TARGET;
import static io.muster.master.engine.area.TravellerDirectory.TO_AREA;
import static io.muster.master.engine.area.TravellerDirectory.USER;
import static io.muster.master.engine.slab.Slab.NONE;

/** Sends the events of journeys to the games that their members leave, and to the members. */
final class JourneyEvents
{
    private static final int USERS_MAX = HandOverGroupEncoder.UsersEncoder.countMaxValue();

    private final HandOverGroupEncoder handOver = new HandOverGroupEncoder();
    private final TransferFailedEncoder failed = new TransferFailedEncoder();
    private final LongArrayList listed = new LongArrayList(USERS_MAX, LongArrayList.DEFAULT_NULL_VALUE);
    private final TravellerDirectory travellers;
    private final UserDirectory users;
    private final InstanceDirectory instances;
    private final NodeDirectory nodes;
    private final GameTypeDirectory gameTypes;
    private final OutboxWriter outboxes;
    private final PlayerMessages players;
    private final UserEvents userEvents;

    JourneyEvents(final Directories directories, final TravellerDirectory travellers, final Events events)
    {
        this.travellers = travellers;
        users = directories.users();
        instances = directories.instances();
        nodes = directories.nodes();
        gameTypes = directories.gameTypes();
        outboxes = events.outboxes();
        players = events.players();
        userEvents = events.users();
    }

    /** True for the first member of a journey that plays in its instance, which is not the target. */
    boolean isFirstInSource(final int record)
    {
        final long sourceId = sourceOf(record);
        int first = travellers.byJourney.first(travellers.get(record, JOURNEY));
        while (sourceOf(first) != sourceId)
        {
            first = travellers.byJourney.next(first);
        }
        return first == record && sourceId != travellers.get(record, TARGET);
    }

    private long sourceOf(final int record)
    {
        return users.instanceId(travellers.user(record));
    }

    /**
     * Sends HandOverGroup for a member and the later members of its journey in the same instance.
     *
     * @param code NONE to ask the game, or the cause of a failure.
     */
    void handOver(final int first, final RefusalCode code, final long causeUserId)
    {
        final long sourceId = sourceOf(first);
        final int type = instances.type(instances.byId(travellers.get(first, TARGET)));
        for (int record = first; record != NONE; record = travellers.byJourney.next(record))
        {
            if (sourceOf(record) == sourceId)
            {
                listed.addLong(travellers.get(record, USER));
            }

            if (listed.size() == USERS_MAX || !listed.isEmpty() && travellers.byJourney.next(record) == NONE)
            {
                begin(sourceId, travellers.gameRequestId(first), gameTypes.head(type), gameTypes.tail(type))
                    .transferId(travellers.get(first, JOURNEY))
                    .toArea(travellers.get(first, TO_AREA))
                    .toInstanceId(travellers.get(first, TARGET));
                send(sourceId, code, causeUserId);
            }
        }
    }

    /** Asks again for the users of one source whose journey has failed before the reply. The target may be gone. */
    void repeatHandOver(final IntArrayList members, final long transferId)
    {
        for (int i = 0; i < members.size(); i++)
        {
            listed.addLong(users.id(members.getInt(i)));
        }

        final int record = travellers.of(members.getInt(0));
        begin(sourceOf(record), travellers.gameRequestId(record), 0, 0)
            .transferId(transferId)
            .toArea(travellers.get(record, TO_AREA))
            .toInstanceId(travellers.get(record, TARGET));
        send(sourceOf(record), RefusalCode.NONE, 0);
    }

    /** Refuses the request of a game, for which no journey has begun. */
    void refuse(final RequestGroupTransferDecoder command, final RefusalCode code, final long causeUserId)
    {
        final RequestGroupTransferDecoder.UsersDecoder named = command.sbeRewind().users();
        while (named.hasNext())
        {
            listed.addLong(named.next().userId());
        }

        final int typeIndex = command.offset() + RequestGroupTransferDecoder.toGameEncodingOffset();
        begin(command.instanceId(), command.requestId(),
            GameTypes.head(command.buffer(), typeIndex), GameTypes.tail(command.buffer(), typeIndex))
            .transferId(0)
            .toArea(command.toArea())
            .toInstanceId(command.toInstanceId());
        send(command.instanceId(), code, causeUserId);
    }

    private HandOverGroupEncoder begin(
        final long sourceId, final long requestId, final long typeHead, final long typeTail)
    {
        handOver.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header()).instanceId(sourceId).requestId(requestId);
        GameTypes.put(
            outboxes.scratch(), handOver.offset() + HandOverGroupEncoder.toGameEncodingOffset(), typeHead, typeTail);
        return handOver;
    }

    private void send(final long sourceId, final RefusalCode code, final long causeUserId)
    {
        final HandOverGroupEncoder.UsersEncoder group =
            handOver.code(code).causeUserId(causeUserId).usersCount(listed.size());
        for (int i = 0; i < listed.size(); i++)
        {
            group.next().userId(listed.getLong(i));
        }
        listed.clear();
        outboxes.send(nodes.byId(instances.nodeId(instances.byId(sourceId))), handOver.limit());
    }

    /** Gives a member the code: as the reply to its request if one waits, or else as TransferFailed. */
    void notifyMember(final int user, final RefusalCode code, final long causeUserId, final DirectBuffer text)
    {
        if (users.replies().seatRequestSeq(user) == 0)
        {
            transferFailed(user, code, causeUserId, text);
        }
        else
        {
            userEvents.seatRefused(user, code, text);
        }
    }

    void transferFailed(final int user, final RefusalCode code, final long causeUserId, final DirectBuffer text)
    {
        failed.wrapAndApplyHeader(players.buffer(), 0, players.header())
            .userId(causeUserId).code(code).putText(text, 0, text.capacity());
        players.notify(
            user, MailboxMessage.TRANSFER_FAILED, TransferFailedEncoder.eventSeqEncodingOffset(), failed.limit());
    }
}
