package io.muster.failover.simulation.travel;

import io.muster.codecs.ArrivalKind;
import io.muster.codecs.HandOverDecoder;
import io.muster.codecs.HandOverGroupDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.OfferSeatDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatClosedDecoder;
import io.muster.codecs.SeatGrantedDecoder;
import io.muster.codecs.SeatReason;
import io.muster.codecs.StartInstanceDecoder;
import io.muster.codecs.frame.FrameSchema;
import io.muster.failover.simulation.invariant.Invariant;
import io.muster.failover.simulation.log.LogEntry;
import io.muster.failover.simulation.log.SimulatedReplica;
import io.muster.failover.simulation.model.MasterModel;
import io.muster.failover.simulation.runtime.InvariantViolation;
import io.muster.failover.simulation.scan.TableScan;
import io.muster.game.Arrival;
import io.muster.game.Player;
import io.muster.master.engine.command.ApplyResult;
import io.muster.master.engine.event.EventObserver;
import io.muster.master.engine.mailbox.MailboxMessage;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * A group travels whole. This class reads the master's messages, and knows nothing of its states.
 * <ul>
 * <li>The first seats of a new dungeon are granted to exactly the users of its {@link Plan}, in one entry.</li>
 * <li>The offers of a group are complete, and include all users that a game was asked to hand over together.</li>
 * <li>An entry that grants the seat of one such offer grants all, and the game gets {@code join} for all.</li>
 * <li>Each user arrives with its own state, in the instance for which it was handed over, or in its former one.</li>
 * <li>After a return the game that has asked gets a refusal.</li>
 * </ul>
 * {@link TravelFeature#settle} checks that nobody waits for ever, and that no seat or instance leaks.
 */
final class GroupTravelsWhole implements Invariant, EventObserver
{
    /** The groups of two or more that have got their seats. */
    int groupsArrived;
    /** The members of groups that have left their game, and have returned to it. */
    int membersReturned;
    /** By the order of a {@link Plan}, true once its dungeon has granted seats. */
    final Map<String, Boolean> orders = new HashMap<>();

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final UnsafeBuffer data = new UnsafeBuffer(0, 0);
    /** By a new dungeon, the users that must be the first. */
    private final Map<Long, UserGroup> planned = new HashMap<>();
    /** By user, the latest group that its game was asked to hand over. */
    private final Map<Long, UserGroup> departures = new HashMap<>();
    /** By user, the group of its latest offer. */
    private final Map<Long, UserGroup> offers = new HashMap<>();
    private final Map<Luggage, UserGroup> offersByLuggage = new HashMap<>();
    private final Set<Luggage> returnsAskedByGame = new HashSet<>();
    /** By user, the instance that has handed it over, until its next seat. */
    private final Map<Long, Long> sources = new HashMap<>();
    /** By instance, the users to which the present entry has granted seats. */
    private final Map<Long, Set<Long>> granted = new HashMap<>();
    private final List<UserGroup> offersDue = new ArrayList<>();
    private final List<UserGroup> grantsDue = new ArrayList<>();
    private TableScan members;
    private TableScan users;
    private UserGroup offered;

    /** Users that go to an instance together. */
    private static final class UserGroup
    {
        final long instanceId;
        final Set<Long> userIds = new TreeSet<>();
        /** The users that its offers must include. */
        final Set<Long> required = new TreeSet<>();
        int size;
        boolean isAskedByGame;
        String order = "";

        UserGroup(final long instanceId)
        {
            this.instanceId = instanceId;
        }

        @Override
        public String toString()
        {
            return "users " + userIds + " for instance " + instanceId;
        }
    }

    static void check(final boolean holds, final String otherwise)
    {
        InvariantViolation.check(holds, GroupTravelsWhole.class.getSimpleName(), otherwise);
    }

    @Override
    public void onStart(final MasterModel model)
    {
        members = new TableScan(model.engine(), "party-users");
        users = new TableScan(model.engine(), "users");
        model.observe(this);
    }

    @Override
    public void onEvent(final int nodeId, final DirectBuffer event, final int length)
    {
        switch (FrameSchema.templateId(event, 0))
        {
            case StartInstanceDecoder.TEMPLATE_ID ->
                on(new StartInstanceDecoder().wrapAndApplyHeader(event, 0, header));
            case HandOverGroupDecoder.TEMPLATE_ID ->
                on(new HandOverGroupDecoder().wrapAndApplyHeader(event, 0, header));
            case HandOverDecoder.TEMPLATE_ID ->
            {
                final HandOverDecoder alone = new HandOverDecoder().wrapAndApplyHeader(event, 0, header);
                departures.remove(alone.code() == RefusalCode.NONE ? alone.userId() : 0);
            }
            case OfferSeatDecoder.TEMPLATE_ID -> on(new OfferSeatDecoder().wrapAndApplyHeader(event, 0, header));
            default ->
            {
                // The event is not about travel.
            }
        }
    }

    private void on(final StartInstanceDecoder start)
    {
        start.attributes().forEach((attribute) -> {});
        start.wrapParameters(data);
        final Plan plan = Plan.of(data);
        if (plan == null)
        {
            return;
        }

        final UserGroup group = new UserGroup(start.instanceId());
        // An account may have logged in as another user since its call.
        final List<Long> asking = plan.order().isEmpty() ? plan.members() :
            users.ids().stream().filter((userId) -> plan.members().contains(users.get(userId, "account"))).toList();
        final long partyId = plan.isParty() ? members.get(asking.get(0), "party") : 0;
        group.userIds.addAll(partyId == 0 ? asking :
            members.ids().stream().filter((userId) -> members.get(userId, "party") == partyId).toList());
        group.order = plan.order();
        planned.put(group.instanceId, group);
        check(plan.order().isEmpty() || orders.put(plan.order(), false) == null,
            "the call " + plan.order() + " creates a second instance");
    }

    private void on(final HandOverGroupDecoder event)
    {
        final UserGroup group = new UserGroup(event.toInstanceId());
        group.isAskedByGame = event.requestId() != 0;
        if (event.code() == RefusalCode.NONE)
        {
            event.users().forEach((user) -> group.userIds.add(user.userId()));
            group.userIds.forEach((userId) -> departures.put(userId, group));
        }
    }

    private void on(final OfferSeatDecoder offer)
    {
        final long userId = offer.userId();
        if (offered == null || offered.userIds.size() >= offered.size)
        {
            offered = new UserGroup(offer.instanceId());
            offered.size = offer.groupSize() == OfferSeatDecoder.groupSizeNullValue() ? 1 :
                Math.max(1, offer.groupSize());
            offersDue.add(offered);
        }
        check(offered.instanceId == offer.instanceId() && offered.userIds.add(userId),
            "an offer to user " + userId + " interrupts those to " + offered);
        offers.put(userId, offered);

        offer.skipName();
        offer.wrapJoinData(data);
        final Luggage luggage = Luggage.of(data);
        final UserGroup departure = departures.get(userId);
        final boolean hasLeftWithGroup =
            luggage != null && departure != null && departure.instanceId == luggage.targetId();
        if (offer.arrival() == ArrivalKind.TRANSFERRED)
        {
            check(luggage != null && luggage.userId() == userId && luggage.targetId() == offer.instanceId(),
                "user " + userId + " is offered to instance " + offer.instanceId() + " with " + luggage);
            offersByLuggage.put(luggage, offered);
            offered.required.addAll(hasLeftWithGroup ? departure.userIds : Set.of());
        }
        else if (offer.arrival() == ArrivalKind.RETURNED)
        {
            check(sources.getOrDefault(userId, 0L) == offer.instanceId(),
                "user " + userId + " returns to instance " + offer.instanceId() + ", which it has not left");
            membersReturned += hasLeftWithGroup ? 1 : 0;
            if (hasLeftWithGroup && departure.isAskedByGame)
            {
                returnsAskedByGame.add(luggage);
            }
        }
    }

    @Override
    public void onUserMessage(final long userId, final MailboxMessage message)
    {
        final DirectBuffer frame = message.buffer();
        if (FrameSchema.templateId(frame, 0) == SeatGrantedDecoder.TEMPLATE_ID)
        {
            final long instanceId = new SeatGrantedDecoder().wrapAndApplyHeader(frame, 0, header).instanceId();
            granted.computeIfAbsent(instanceId, (id) -> new TreeSet<>()).add(userId);
            grantsDue.add(offers.get(userId));
            sources.remove(userId);
        }
        else if (FrameSchema.templateId(frame, 0) == SeatClosedDecoder.TEMPLATE_ID)
        {
            final SeatClosedDecoder closed = new SeatClosedDecoder().wrapAndApplyHeader(frame, 0, header);
            sources.put(userId, closed.reason() == SeatReason.TRANSFERRED ? closed.instanceId() : 0);
        }
    }

    @Override
    public void onWitnessed(
        final SimulatedReplica replica, final LogEntry entry, final ApplyResult outcome, final ApplyResult expected)
    {
        for (final UserGroup group : offersDue)
        {
            check(group.userIds.size() == group.size && group.userIds.containsAll(group.required),
                entry + " offers " + group + ", of " + group.size + " with " + group.required);
        }
        for (final UserGroup group : new LinkedHashSet<>(grantsDue))
        {
            final Set<Long> userIds = granted.getOrDefault(group.instanceId, Set.of());
            check(userIds.containsAll(group.userIds), entry + " grants seats to " + userIds + " of " + group);
            groupsArrived += group.size > 1 ? 1 : 0;
            final UserGroup plan = planned.remove(group.instanceId);
            if (plan != null)
            {
                check(userIds.equals(plan.userIds), entry + " grants seats to " + userIds + " instead of " + plan);
                orders.replace(plan.order, true);
            }
        }
        offered = null;
        offersDue.clear();
        grantsDue.clear();
        granted.clear();
    }

    /** Checks the players that have joined one copy of a game between two ticks. */
    void onJoined(final List<Player> players)
    {
        for (final Player player : players)
        {
            final UserGroup group = offersByLuggage.get(player.joinData(Luggage.class));
            final List<Long> userIds = players.stream().map(Player::userId).toList();
            check(player.arrival() != Arrival.TRANSFERRED || group != null && userIds.containsAll(group.userIds),
                "a game gets join for " + userIds + " of " + group);
        }
    }

    /** True if a user returns with a state from a transfer that its own game has asked for. */
    boolean wasAskedByGame(final Luggage luggage)
    {
        return returnsAskedByGame.contains(luggage);
    }
}
