package io.muster.failover.history.check;

import io.muster.failover.history.record.OpenInstance;
import io.muster.failover.history.record.Operation;
import io.muster.failover.history.record.OperationKind;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The user in each seat, in log order. A departure without a reply, or with only an approximate position, is applied as
 * soon as another operation is impossible without it.
 */
final class ReplayedSeats
{
    private final Map<Long, ReplayedInstance> instances = new HashMap<>();
    /** Instances with at least one user. */
    private final Map<Long, ReplayedInstance> live = new LinkedHashMap<>();
    private final Map<Long, SeatedUser> seatedUsers = new HashMap<>();
    private final Set<Operation> departed = new HashSet<>();

    private static final class SeatedUser
    {
        private final List<Operation> pendingDepartures = new ArrayList<>();
        private final List<Operation> approximate = new ArrayList<>();
        private long instance;
        private int seat;
        private long eventSeq;
        private boolean isInDoubt;
    }

    ReplayedSeats(final List<Operation> history)
    {
        for (final Operation operation : history)
        {
            final boolean isTake = operation.kind == OperationKind.CREATE || operation.kind == OperationKind.JOIN;
            final boolean mayHaveReservation = operation.isSuccessful() || operation.isReservationLost() ||
                !operation.isCompleted;
            if (isTake && operation.instance != 0 && mayHaveReservation)
            {
                instanceOf(operation.instance).takes.add(operation);
            }
            if (operation.user != 0 && !operation.kind.isRead() && operation.kind != OperationKind.ENTER)
            {
                final SeatedUser seated = seatedUserOf(operation.user);
                seated.isInDoubt |= !operation.isCompleted;
                if (!operation.isCompleted || operation.afterPosition < operation.position - 1)
                {
                    (isTake ? seated.approximate : seated.pendingDepartures).add(operation);
                }
            }
        }
    }

    /** Describes why a seat cannot have been taken, or null. */
    String takeSeat(final Operation operation)
    {
        final ReplayedInstance replayed = instanceOf(operation.instance);
        final SeatedUser seated = seatedUserOf(operation.user);
        replayed.isMade = true;
        replayed.seatsMax = operation.seatsMax;
        replayed.createdPosition = Math.min(replayed.createdPosition, operation.position);
        if (replayed.hasEnded)
        {
            // A seat that was taken shortly before the node was lost may be reported at the same position.
            return operation.afterPosition < replayed.lostPosition ? null : "the instance has ended";
        }
        if (seated.instance != 0 && !applyDeparture(operation.user, operation))
        {
            return "the user has a seat in " + seated.instance;
        }
        final Long other = replayed.users.get(operation.seat);
        if (other != null && !applyDeparture(other, operation))
        {
            return "user " + other + " has the seat";
        }
        if (operation.seat >= operation.seatsMax)
        {
            return "there is no such seat";
        }
        replayed.users.put(operation.seat, operation.user);
        seated.instance = operation.instance;
        seated.seat = operation.seat;
        live.put(operation.instance, replayed);
        return null;
    }

    /** Describes why a seat cannot have been given up, or null. */
    String leave(final Operation operation)
    {
        if (departed.contains(operation))
        {
            return null;
        }
        final SeatedUser seated = seatedUserOf(operation.user);
        if (seated.instance != operation.instance && !seated.isInDoubt)
        {
            return "the user has a seat in " + seated.instance;
        }
        leaveSeat(seated);
        return null;
    }

    /**
     * Ends all instances, since their game node is down. Users whose own session node is down as well are never
     * notified, so their seats are closed at the first report to any client.
     */
    void loseGameNode(final Operation report)
    {
        instances.forEach((id, replayed) ->
        {
            if (replayed.createdPosition <= report.afterPosition || id == report.instance)
            {
                List.copyOf(replayed.users.values()).forEach((user) -> leaveSeat(seatedUserOf(user)));
                replayed.lostPosition = replayed.hasEnded ? replayed.lostPosition : report.position;
                replayed.hasEnded = true;
            }
        });
    }

    /** Removes a user from its seat, if it has one. */
    void logOut(final Operation operation)
    {
        leaveSeat(seatedUserOf(operation.user));
    }

    boolean isFull(final Operation refused)
    {
        final ReplayedInstance replayed = instanceOf(refused.instance);
        return !replayed.isMade || replayed.users.size() + replayed.reservedMax(refused) >= replayed.seatsMax;
    }

    /** True if the instance can be empty at this point; from then on nobody may join it. */
    boolean mayHaveEnded(final Operation refused)
    {
        final ReplayedInstance replayed = instanceOf(refused.instance);
        List.copyOf(replayed.users.values()).forEach((user) -> applyDeparture(user, refused));
        replayed.hasEnded = replayed.users.isEmpty();
        return replayed.hasEnded;
    }

    boolean isKnown(final Operation refused)
    {
        return instanceOf(refused.instance).isMade;
    }

    boolean mayHaveSeat(final Operation refused)
    {
        final SeatedUser seated = seatedUserOf(refused.user);
        return seated.instance != 0 || seated.isInDoubt;
    }

    boolean mayHaveNoSeat(final Operation refused)
    {
        return seatedUserOf(refused.user).instance != refused.instance || applyDeparture(refused.user, refused);
    }

    /** Describes why a replica's result about a user is wrong, or null. */
    String read(final Operation read)
    {
        final SeatedUser seated = seatedUserOf(read.user);
        final boolean isApproximate = seated.isInDoubt ||
            Stream.concat(seated.approximate.stream(), seated.pendingDepartures.stream())
                .anyMatch((it) -> it.afterPosition < read.position && read.position <= it.position);
        final boolean isSame = read.instance == seated.instance && read.eventSeq == seated.eventSeq &&
            (read.instance == 0 || read.seat == seated.seat);
        if (isSame || isApproximate && read.eventSeq >= seated.eventSeq)
        {
            return null;
        }
        return "the user is in " + seated.instance + ", seat " + seated.seat + ", after event " + seated.eventSeq;
    }

    /** Describes why an open instance in a replica's result is wrong, or null. */
    String readOpen(final Operation read, final OpenInstance open)
    {
        final ReplayedInstance replayed = instanceOf(open.instance());
        if (replayed.hasEnded)
        {
            return open.instance() + " has ended";
        }
        final int seatedMax = replayed.users.size() + replayed.reservedMax(read);
        final long seatedMin = replayed.users.values().stream()
            .filter((user) -> seatedUserOf(user).pendingDepartures.isEmpty()).count();
        final boolean isPossible = open.seatsTaken() >= seatedMin && open.seatsTaken() <= seatedMax;
        return isPossible || !replayed.isMade ? null : open.instance() + " has " + replayed;
    }

    /** Describes an open instance that is missing in a replica's result, or null. */
    String findMissing(final Operation read)
    {
        for (final Map.Entry<Long, ReplayedInstance> entry : live.entrySet())
        {
            final ReplayedInstance replayed = entry.getValue();
            final boolean isNamed = read.found.stream().anyMatch((it) -> it.instance() == entry.getKey());
            final boolean isApproximate = replayed.users.values().stream()
                .anyMatch((user) -> !seatedUserOf(user).pendingDepartures.isEmpty());
            if (!isNamed && !isApproximate && replayed.users.size() + replayed.reservedMax(read) < replayed.seatsMax)
            {
                return entry.getKey() + " is missing, which has " + replayed;
            }
        }
        return null;
    }

    /** Describes a gap or a repetition in a user's event numbers, or null. */
    String onEvent(final Operation operation)
    {
        final SeatedUser seated = seatedUserOf(operation.user);
        final long last = seated.eventSeq;
        seated.eventSeq = Math.max(last, operation.eventSeq);
        return operation.eventSeq == 0 || operation.eventSeq == last + 1 || seated.isInDoubt ? null :
            "the user's last event was " + last;
    }

    ReplayedInstance of(final Operation operation)
    {
        return instanceOf(operation.instance);
    }

    /** Applies a pending departure of the user that can have happened by now. Returns false if there is none. */
    private boolean applyDeparture(final long user, final Operation operation)
    {
        final SeatedUser seated = seatedUserOf(user);
        for (final Iterator<Operation> it = seated.pendingDepartures.iterator(); it.hasNext();)
        {
            final Operation departure = it.next();
            final boolean isFromHere = departure.instance == 0 || departure.instance == seated.instance;
            final boolean isPossible = departure.isCompleted ?
                departure.afterPosition < operation.position && departure.position >= operation.position :
                departure.invokedNs < operation.returnedNs;
            if (isFromHere && isPossible)
            {
                it.remove();
                departed.add(departure);
                leaveSeat(seated);
                return true;
            }
        }
        return false;
    }

    private void leaveSeat(final SeatedUser seated)
    {
        final ReplayedInstance replayed = instances.get(seated.instance);
        if (replayed != null)
        {
            replayed.users.remove(seated.seat);
            if (replayed.users.isEmpty())
            {
                live.remove(seated.instance);
            }
        }
        seated.instance = 0;
    }

    private ReplayedInstance instanceOf(final long instance)
    {
        return instances.computeIfAbsent(instance, (id) -> new ReplayedInstance());
    }

    private SeatedUser seatedUserOf(final long user)
    {
        return seatedUsers.computeIfAbsent(user, (id) -> new SeatedUser());
    }
}
