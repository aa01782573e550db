package io.muster.master.engine.area;

import io.muster.codecs.BooleanType;
import io.muster.codecs.CreateForCallerDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RequestGroupTransferDecoder;
import io.muster.codecs.ShortGroupEncoder;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.InstanceDirectory;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.event.CauseText;
import io.muster.master.engine.event.InstanceRequest;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.party.Parties;
import io.muster.master.engine.seat.Companions;
import io.muster.master.engine.seat.JourneyOrigin;
import io.muster.master.engine.seat.SeatAssigner;
import io.muster.master.engine.seat.SeatRequests;
import org.agrona.DirectBuffer;
import org.agrona.collections.IntArrayList;

import java.util.function.IntPredicate;

import static io.muster.master.engine.slab.Slab.NONE;

/** Checks the requests of games, parties and services for journeys, and begins the journeys. */
public final class GroupRequests
{
    private final InstanceRequest wanted = new InstanceRequest();
    private final IntArrayList named = new IntArrayList(ShortGroupEncoder.numInGroupMaxValue(), NONE);
    private final IntPredicate isFree = this::isFree;
    private final Companions listed;
    private final UserDirectory users;
    private final InstanceDirectory instances;
    private final Targets targets;
    private final Journeys journeys;
    private final JourneyEvents events;
    private final Creations creations;
    private final SeatRequests requests;
    private final Parties parties;
    private final LogClock clock;

    // Of the request that is being handled.
    private Companions group;
    /** The instance whose game asks, or from which a leader takes its party; or 0. */
    private long sourceId;
    /** The member because of which the request is refused, or 0. */
    private long causeId;

    GroupRequests(
        final Directories directories,
        final Targets targets,
        final Journeys journeys,
        final Creations creations,
        final AreaNeighbours neighbours,
        final LogClock clock)
    {
        users = directories.users();
        instances = directories.instances();
        this.targets = targets;
        this.journeys = journeys;
        events = journeys.events();
        this.creations = creations;
        requests = neighbours.requests();
        parties = neighbours.parties();
        this.clock = clock;
        listed = new Companions(parties::joinDataOf);
    }

    /** Takes the party of a leader to an area or an instance, as a {@link WaitingEntries.Entering}. */
    RefusalCode enter(
        final int user, final long requestSeq, final long area, final long instanceId, final DirectBuffer playerBytes)
    {
        final long presentId = users.instanceId(user);
        reset(presentId != 0 && instances.rooms().knowsGroups(instances.byId(presentId)) ? presentId : 0);
        RefusalCode refusal = parties.partyIdOf(user) == 0 ? RefusalCode.NOT_IN_PARTY : gather(user, true);
        refusal = refusal != RefusalCode.NONE ? refusal : targets.choose(user, group, area, instanceId, true);
        if (refusal == RefusalCode.NONE)
        {
            users.replies().setSeatRequest(user, requestSeq);
            depart(JourneyOrigin.PARTY, user, targets.chosen(), playerBytes, 0);
        }

        if (refusal == RefusalCode.USER_DETACHED)
        {
            parties.onPartyRefused(group.partyId(), causeId, refusal);
        }
        return refusal;
    }

    public void on(final Node from, final RequestGroupTransferDecoder command)
    {
        final int source = instances.byId(command.instanceId());
        if (source == NONE || instances.nodeId(source) != from.nodeId() || command.requestId() == 0)
        {
            return;
        }

        reset(command.instanceId());
        RefusalCode refusal = readUsers(command);
        if (isRepeated(command.requestId()))
        {
            return;
        }

        final int first = named.isEmpty() ? NONE : named.getInt(0);
        refusal = refusal != RefusalCode.NONE ? refusal : gather(first, command.isParty() == BooleanType.TRUE);
        wanted.read(command);
        final boolean isNew = wanted.typeHead() != 0;
        refusal = refusal != RefusalCode.NONE ? refusal : isNew ? requests.createPrivate(first, group, wanted) :
            targets.choose(first, group, command.toArea(), command.toInstanceId(), false);
        if (refusal == RefusalCode.NONE)
        {
            depart(JourneyOrigin.GAME, first, isNew ? requests.created() : targets.chosen(), SeatAssigner.NO_BYTES,
                command.requestId());
            return;
        }

        events.refuse(command, refusal, causeId);
        if (first != NONE)
        {
            notifyRefused(first, refusal);
        }
    }

    /** Lists the named users that are in the source. The others have left while the command was on its way. */
    private RefusalCode readUsers(final RequestGroupTransferDecoder command)
    {
        final RequestGroupTransferDecoder.UsersDecoder entry = command.users();
        while (entry.hasNext())
        {
            final long userId = entry.next().userId();
            final int user = users.byId(userId);
            if (user == NONE || users.instanceId(user) != sourceId)
            {
                causeId = userId;
            }
            else if (!named.containsInt(user))
            {
                named.addInt(user);
            }
        }

        for (int i = 1; i < named.size(); i++)
        {
            listed.add(named.getInt(i));
        }
        return causeId != 0 || named.isEmpty() ? RefusalCode.PARTY_CHANGED : RefusalCode.NONE;
    }

    /** A node repeats its open requests after a takeover. A named user may be in the target by then. */
    private boolean isRepeated(final long requestId)
    {
        boolean isRepeated = causeId != 0 && users.byId(causeId) != NONE &&
            journeys.isSentBy(users.byId(causeId), sourceId, requestId);
        for (int i = 0; i < named.size(); i++)
        {
            isRepeated |= journeys.isSentBy(named.getInt(i), sourceId, requestId);
        }
        return isRepeated;
    }

    public void on(final Node from, final CreateForCallerDecoder command)
    {
        if (command.key() == 0)
        {
            return;
        }

        if (!creations.contains(command.key()))
        {
            create(command.accountId() > 0 ? users.byAccount(command.accountId()) : NONE, command);
        }
        creations.reply(from, command.key());
    }

    private void create(final int caller, final CreateForCallerDecoder command)
    {
        reset(0);
        wanted.read(command);
        RefusalCode refusal = caller == NONE ? RefusalCode.USER_UNKNOWN :
            command.dueMs() > 0 && command.dueMs() < clock.timestampMs() ? RefusalCode.CALL_TIMED_OUT :
            gather(caller, command.isForParty() == BooleanType.TRUE);
        refusal = refusal != RefusalCode.NONE ? refusal : requests.createPrivate(caller, group, wanted);
        creations.add(command.key(), refusal == RefusalCode.NONE ? instances.id(requests.created()) : 0);
        if (refusal == RefusalCode.NONE)
        {
            depart(JourneyOrigin.SERVICE, caller, requests.created(), SeatAssigner.NO_BYTES, command.key());
            return;
        }

        creations.finish(command.key(), refusal);
        if (refusal == RefusalCode.REQUEST_PENDING)
        {
            events.transferFailed(caller, refusal, causeId, CauseText.NONE);
        }
        else if (caller != NONE)
        {
            notifyRefused(caller, refusal);
        }
    }

    private void reset(final long newSourceId)
    {
        sourceId = newSourceId;
        causeId = 0;
        named.clear();
        listed.reset(0);
        group = listed;
    }

    /** Completes the {@link #group} of a user, and checks that all of its members can leave now. */
    private RefusalCode gather(final int first, final boolean isParty)
    {
        if (isParty && parties.partyIdOf(first) != 0)
        {
            RefusalCode refusal = refusalOfMember(first);
            refusal = refusal != RefusalCode.NONE ? refusal : parties.gather(first, isFree);
            if (refusal != RefusalCode.NONE)
            {
                return refusal;
            }
            group = parties.companions();
        }

        for (int i = 0; i < group.seats(); i++)
        {
            final int user = group.member(first, i);
            final RefusalCode refusal = users.isAbsent(user) ? RefusalCode.USER_DETACHED : refusalOfMember(user);
            if (refusal != RefusalCode.NONE)
            {
                causeId = users.id(user);
                return refusal;
            }
        }
        return journeys.hasRoomFor(group.seats()) ? RefusalCode.NONE : RefusalCode.TRANSFERS_FULL;
    }

    private boolean isFree(final int user)
    {
        final boolean isUserFree = refusalOfMember(user) == RefusalCode.NONE;
        causeId = isUserFree ? causeId : users.id(user);
        return isUserFree;
    }

    /** Only the players of the source may leave an instance that is no area. */
    private RefusalCode refusalOfMember(final int user)
    {
        return sourceId != 0 && users.instanceId(user) == sourceId ?
            journeys.refusalOfLeaving(user) : journeys.refusalOfMember(user);
    }

    /** Players that are on their way already are not told that a second request has failed. */
    private void notifyRefused(final int first, final RefusalCode code)
    {
        for (int i = 0; i < group.seats() && code != RefusalCode.REQUEST_PENDING; i++)
        {
            events.transferFailed(group.member(first, i), code, causeId, CauseText.NONE);
        }
    }

    private void depart(
        final JourneyOrigin origin,
        final int first,
        final int target,
        final DirectBuffer playerBytes,
        final long requestId)
    {
        group.copyOutside(group, users, instances.id(target));
        journeys.begin(origin, target);
        for (int i = 0; i < group.seats(); i++)
        {
            final int user = group.member(first, i);
            final boolean isOfRequester = sourceId == 0 || users.instanceId(user) == sourceId;
            journeys.add(user, group.joinData(first, i, playerBytes), SeatAssigner.NO_BYTES, (short)0,
                parties.partyIdOf(user));
            journeys.setRequest(user, isOfRequester ? requestId : 0);
        }
        journeys.depart();
    }
}
