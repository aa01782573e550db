package io.muster.game.instance;

import io.muster.game.Arrival;
import io.muster.game.old.OldInstanceRule;
import io.muster.game.runner.GroupCalls;
import io.muster.game.store.SeatOffer;
import io.muster.game.store.StoreReply;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The target's side of transfers: seats the members of a group, all or none.
 * <p>
 * The primary gathers the offers of a group, and holds back the store's replies for them, until the last account has
 * loaded. Then it makes the steps of single joins, one after the other, and the last of them asks the game. So a
 * standby needs nothing of the gathering, and a change in the store since a load follows the join.
 * <p>
 * The writes, scores, results and transfers of a join wait until the game has seated all members. If it declines one or
 * fails, they are dropped, so nobody has paid for a game that has not begun.
 */
final class Arrivals
{
    /** By the id of its group. Only a primary has any. */
    private final Map<Long, Gathering> gatherings = new HashMap<>();
    /** The members whose steps have been made. It is empty between two groups. */
    private final List<SeatOffer> joining = new ArrayList<>();
    /** The members that are joining, while the master has no reply for them. It is empty between two steps. */
    private final List<SeatOffer> unconfirmed = new ArrayList<>();

    /** The actions of the present attempts and joins. It is empty between two steps. */
    private final List<HeldAction> held = new ArrayList<>();
    private final Instance instance;

    private boolean isSeating;

    private record HeldAction(Runnable apply, Runnable drop)
    {
    }

    private static final class Gathering
    {
        final Map<Long, SeatOffer> offers = new LinkedHashMap<>();
        /** By user id, the step that joins the member, once its account is there. */
        final Map<Long, Runnable> joins = new HashMap<>();
        final List<StoreReply> laterReplies = new ArrayList<>();
    }

    Arrivals(final Instance instance)
    {
        this.instance = instance;
    }

    /** Notes the offer of a member, before its account is loaded. */
    void onOffered(final SeatOffer offer)
    {
        gatherings.computeIfAbsent(offer.journey().groupId(), (id) -> new Gathering())
            .offers.put(offer.player().userId(), offer);
    }

    /** Handles a player that needs no load. */
    void onReady(final SeatOffer offer, final long nowNs)
    {
        if (offer.journey().isOfGroup())
        {
            onReady(offer, () -> instance.joinAsOffered(offer, nowNs), nowNs);
        }
        else
        {
            instance.joinAsOffered(offer, nowNs);
        }
    }

    /** Takes a reply of the store if it is for a member that waits. Returns true if so. */
    boolean takes(final StoreReply reply, final long nowNs)
    {
        final SeatOffer offer = gatherings.isEmpty() || reply.isFailedLoad() ? null : gatherings.values().stream()
            .flatMap((it) -> it.offers.values().stream()).filter(reply::isFor).findFirst().orElse(null);
        if (offer != null && reply.isLoad())
        {
            onReady(offer, () -> instance.apply(reply, nowNs), nowNs);
        }
        else if (offer != null)
        {
            gatherings.get(offer.journey().groupId()).laterReplies.add(reply);
        }
        return offer != null;
    }

    private void onReady(final SeatOffer offer, final Runnable join, final long nowNs)
    {
        final Gathering group = gatherings.get(offer.journey().groupId());
        group.joins.put(offer.player().userId(), join);
        if (group.joins.size() == offer.journey().groupSize())
        {
            gatherings.remove(offer.journey().groupId());
            group.offers.keySet().forEach((userId) -> group.joins.get(userId).run());
            for (final StoreReply reply : group.laterReplies)
            {
                instance.apply(reply, nowNs);
            }
        }
    }

    /** Gives up the group of a user that is declined or has left, if it has one. The master vacates the other seats. */
    void cancel(final long userId)
    {
        final Gathering group = gatherings.isEmpty() ? null :
            gatherings.values().stream().filter((it) -> it.offers.containsKey(userId)).findFirst().orElse(null);
        if (group != null && gatherings.values().remove(group) && instance.accounts != null)
        {
            group.offers.keySet().forEach(instance.accounts::cancel);
        }
    }

    /** Forgets all groups, before the accounts of a game that is over are released. */
    void clear()
    {
        gatherings.clear();
    }

    /** Makes the step of one member. The step of the last member seats or declines the group. */
    void join(final SeatOffer offer, final long nowNs)
    {
        joining.add(offer);
        if (joining.size() < offer.journey().groupSize())
        {
            return;
        }
        if (isAccepted(nowNs))
        {
            seat(joining, nowNs);
            joining.clear();
        }
        settle(false);
        releaseUnseated();
    }

    /** True for a single player that returns to its former game, or whose entry is refunded, if it is declined. */
    boolean mayTurnBack(final SeatOffer offer)
    {
        return offer.journey().groupSize() != 0 || offer.player().arrival() == Arrival.TRANSFERRED &&
            !OldInstanceRule.NO_GROUPS.holdsFor(instance.runner.stage());
    }

    /** Makes the joins before the master learns of them, so that all members turn back if the game fails there. */
    void seat(final List<SeatOffer> members, final long nowNs)
    {
        unconfirmed.addAll(members);
        isSeating = true;
        for (final SeatOffer member : members)
        {
            instance.seat(member.seat(), member, nowNs);
            if (instance.runner.failure() != null && !unconfirmed.isEmpty())
            {
                unconfirmed.clear();
                instance.declineForGame(member);
            }
        }
        confirm();
        settle(true);
    }

    /** Seats a single player that has no game to return to. The master learns of it first. */
    void seatAlone(final int place, final SeatOffer offer, final long nowNs)
    {
        instance.accept(offer);
        isSeating = true;
        instance.seat(place, offer, nowNs);
        settle(true);
    }

    /** True if an action of the game may have to wait. */
    boolean isBusy()
    {
        return isInJoin() || !held.isEmpty();
    }

    private boolean isInJoin()
    {
        return isSeating || instance.runner.isDeciding();
    }

    /**
     * Takes an action of the game if it must wait for {@link #settle}. Returns true if so. A player that an attempt
     * has released leaves before the joins. The actions of that call wait only to keep the order, and are not dropped.
     */
    boolean holds(final Runnable apply, final Runnable drop)
    {
        return isBusy() && !OldInstanceRule.PARTIAL_STARTS.holdsFor(instance.runner.stage()) &&
            held.add(new HeldAction(apply, isInJoin() ? drop : apply));
    }

    /** Sends a command to the master, which would refuse what a game asks for an unseated player. */
    void afterSeats(final Runnable command)
    {
        if (!holds(command, () -> {}))
        {
            confirm();
            command.run();
        }
    }

    /** Applies or drops the held actions. The joins of a game that has failed are never kept. */
    void settle(final boolean isKept)
    {
        isSeating = false;
        for (int i = 0; i < held.size(); i++)
        {
            (isKept && instance.runner.failure() == null ? held.get(i).apply : held.get(i).drop).run();
        }
        held.clear();
    }

    private void confirm()
    {
        if (!unconfirmed.isEmpty())
        {
            unconfirmed.forEach(instance::accept);
            unconfirmed.clear();
        }
    }

    private boolean isAccepted(final long nowNs)
    {
        if (!joining.stream().allMatch(instance::admits))
        {
            return false;
        }
        instance.actions.vacateReleased(nowNs);
        final int declined = GroupCalls.joinAttempt(instance.runner,
            joining.stream().mapToInt(SeatOffer::seat).toArray(), joining.stream().map(SeatOffer::player).toList());
        if (declined >= 0)
        {
            instance.declineForGame(joining.get(declined));
        }
        return declined < 0;
    }

    /** Releases the accounts of a group that was declined, or of which a takeover has cut off some steps. */
    void releaseUnseated()
    {
        while (!joining.isEmpty())
        {
            final SeatOffer member = joining.remove(0);
            if (instance.accounts != null)
            {
                instance.accounts.onDeclined(member);
            }
        }
    }
}
