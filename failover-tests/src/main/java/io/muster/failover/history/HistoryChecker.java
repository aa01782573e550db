package io.muster.failover.history;

import io.muster.codecs.RefusalCode;
import io.muster.failover.history.check.Call;
import io.muster.failover.history.check.FinalState;
import io.muster.failover.history.check.NameModel;
import io.muster.failover.history.check.NameModel.NameCall;
import io.muster.failover.history.check.NodeLosses;
import io.muster.failover.history.check.PositionReplay;
import io.muster.failover.history.check.SeatsModel;
import io.muster.failover.history.check.SeatsModel.SeatAction;
import io.muster.failover.history.check.SeatsModel.SeatCall;
import io.muster.failover.history.check.LinearizabilitySearch;
import io.muster.failover.history.record.Operation;
import io.muster.failover.history.record.OperationKind;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** Checks a history in three ways: by log position, for linearizability per key, and against the final state. */
final class HistoryChecker
{
    private static final long FIRST_STEPS = 10_000;
    private static final long STEPS_MAX = 5_000_000;

    private final List<Operation> history;
    private final int seatsMax;
    private final NodeLosses losses;
    private final Map<String, List<Call<NameCall>>> names = new LinkedHashMap<>();
    private final Map<Long, List<Call<SeatCall>>> instances = new LinkedHashMap<>();
    private final Map<Long, String> nameByUser = new HashMap<>();
    private final Set<Long> createdInstances = new HashSet<>();
    private final List<String> violations = new ArrayList<>();
    private int keys;
    private int undecided;

    HistoryChecker(final List<Operation> history, final int seatsMax)
    {
        this.history = history;
        this.seatsMax = seatsMax;
        losses = new NodeLosses(history);
    }

    /**
     * Returns the verdict.
     *
     * @param finalReads      reads of users after the end of the load.
     * @param acknowledgedMin minimum number of acknowledgements; with fewer, the verdict is void.
     * @param nodesLost       for the verdict.
     */
    HistoryVerdict check(final List<Operation> finalReads, final int acknowledgedMin, final long nodesLost)
    {
        violations.addAll(PositionReplay.violations(history));
        history.forEach(this::sort);
        search();
        final FinalState end = endState(finalReads);
        final long acknowledged = count((it) -> it.isCompleted && !it.kind.isRead());
        return new HistoryVerdict(
            acknowledged,
            count((it) -> !it.isCompleted),
            count((it) -> it.isCompleted && it.kind.isRead()),
            keys,
            undecided,
            end.lost(),
            end.duplicated(),
            end.unknown(),
            nodesLost,
            List.copyOf(violations),
            acknowledged < acknowledgedMin);
    }

    private long count(final Predicate<Operation> condition)
    {
        return history.stream().filter(condition).count();
    }

    private void sort(final Operation it)
    {
        switch (it.kind)
        {
            case ENTER -> name(it, true);
            case LOG_OUT ->
            {
                name(it, false);
                seat(it, SeatAction.LOG_OUT);
            }
            case CREATE, JOIN -> take(it);
            case LEAVE -> seat(it, it.isCompleted && it.code == RefusalCode.NOT_SEATED ? SeatAction.FIND_NONE :
                SeatAction.GIVE_UP);
            case KICK ->
            {
                // The loss of a game node is one operation on each instance, not one on each seat.
                if (!it.isNodeLost())
                {
                    seat(it, SeatAction.GIVE_UP);
                }
            }
            default ->
            {
                // A follower may return an older state, so a read is checked by its position only.
            }
        }
    }

    private void name(final Operation it, final boolean isEnter)
    {
        final String name = isEnter ? it.name : nameByUser.get(it.user);
        if (name != null && (!it.isCompleted || it.isSuccessful() || it.code == RefusalCode.NAME_TAKEN))
        {
            names.computeIfAbsent(name, (key) -> new ArrayList<>())
                .add(call(it, new NameCall(isEnter, it.client, it.code == RefusalCode.NAME_TAKEN)));
            if (isEnter && it.isSuccessful())
            {
                nameByUser.put(it.user, name);
            }
        }
    }

    private void take(final Operation it)
    {
        if (!it.isCompleted || it.isSuccessful())
        {
            if (it.kind == OperationKind.CREATE)
            {
                createdInstances.add(it.instance);
                loseNode(it);
            }
            seat(it, SeatAction.TAKE);
        }
        else if (it.isReservationLost() && it.instance != 0)
        {
            // The seat was reserved in the meantime, or not even that.
            final List<Call<SeatCall>> calls = callsOf(it);
            calls.add(Call.pending(new SeatCall(SeatAction.TAKE, it.user), it.invokedNs));
            calls.add(Call.pending(new SeatCall(SeatAction.GIVE_UP, it.user), it.invokedNs));
        }
        else if (it.code == RefusalCode.INSTANCE_FULL)
        {
            seat(it, SeatAction.FIND_FULL);
        }
        else if (it.code == RefusalCode.INSTANCE_ENDED)
        {
            seat(it, SeatAction.FIND_ENDED);
        }
    }

    /** Ends a new instance at the next loss of the game node, before the first client is notified. */
    private void loseNode(final Operation create)
    {
        if (create.isCompleted)
        {
            losses.firstAfter(create.position).ifPresent((report) -> callsOf(create).add(Call.completed(
                new SeatCall(SeatAction.LOSE_NODE, 0), create.invokedNs, report.returnedNs)));
        }
    }

    private void seat(final Operation it, final SeatAction action)
    {
        if (it.instance != 0)
        {
            callsOf(it).add(call(it, new SeatCall(action, it.user)));
        }
    }

    private List<Call<SeatCall>> callsOf(final Operation it)
    {
        return instances.computeIfAbsent(it.instance, (key) -> new ArrayList<>());
    }

    private static <T> Call<T> call(final Operation it, final T operation)
    {
        return it.isCompleted ?
            Call.completed(operation, it.invokedNs, it.returnedNs) : Call.pending(operation, it.invokedNs);
    }

    private void search()
    {
        final List<LinearizabilitySearch<?, ?>> searches = new ArrayList<>();
        final List<String> keyNames = new ArrayList<>();
        names.forEach((name, calls) ->
        {
            searches.add(new LinearizabilitySearch<>(new NameModel(), calls));
            keyNames.add("name " + name + ": " + calls);
        });
        // An instance whose creator abandoned the operation is unknown to the other clients.
        instances.keySet().retainAll(createdInstances);
        instances.forEach((instance, calls) ->
        {
            searches.add(new LinearizabilitySearch<>(new SeatsModel(seatsMax), calls));
            keyNames.add("instance " + instance + ": " + calls);
        });
        keys = searches.size();
        final int illegal = LinearizabilitySearch.searchAll(searches, FIRST_STEPS, STEPS_MAX);
        if (illegal >= 0)
        {
            violations.add("no legal order of " + keyNames.get(illegal));
        }
        undecided = (int)searches.stream().filter((it) ->
            it.verdict() == LinearizabilitySearch.Verdict.UNDECIDED).count();
    }

    /** Users that logged in and did not ask to log out, so they must be in the final state. */
    static Set<Long> expectedUsers(final List<Operation> history)
    {
        final Set<Long> users = new LinkedHashSet<>();
        for (final Operation it : history)
        {
            if (it.kind == OperationKind.ENTER && it.isSuccessful())
            {
                users.add(it.user);
            }
            else if (it.kind == OperationKind.LOG_OUT)
            {
                users.remove(it.user);
            }
        }
        return users;
    }

    /** Events of a user are numbered, so their number is the number of operations that were applied to it. */
    private FinalState endState(final List<Operation> finalReads)
    {
        final Map<Long, Long> found = new HashMap<>();
        finalReads.forEach((read) -> found.put(read.user, read.isSuccessful() ? read.eventSeq : 0L));
        final Map<Long, Long> acknowledged = new HashMap<>();
        final Map<Long, Long> unanswered = new HashMap<>();
        for (final Operation it : history)
        {
            if (!it.kind.isRead() && it.kind != OperationKind.ENTER && found.containsKey(it.user))
            {
                (it.isCompleted ? acknowledged : unanswered)
                    .merge(it.user, it.isCompleted && it.eventSeq == 0 ? 0L : 1L, Long::sum);
            }
        }
        return FinalState.of(acknowledged, unanswered, found);
    }
}
