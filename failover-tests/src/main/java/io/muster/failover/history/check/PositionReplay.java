package io.muster.failover.history.check;

import io.muster.codecs.RefusalCode;
import io.muster.failover.history.record.OpenInstance;
import io.muster.failover.history.record.Operation;
import io.muster.failover.history.record.OperationKind;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Replays a history in log order on a simple model, and checks every result: names are unique, a user is in at most one
 * instance, a seat has one user, an instance has no more users than seats and ends with the last one, and a query shows
 * the state at its position. It runs in one pass, so it checks rules over many keys in histories of any length.
 * <p>
 * It relies on the positions in the replies, and checks that they are consistent with the clients' clocks. An operation
 * without a reply may have been applied.
 */
public final class PositionReplay
{
    private static final int VIOLATIONS_MAX = 20;
    /** Maximum number of instances in the result of a query. */
    private static final int FOUND_MAX = 100;

    private final List<Operation> byPosition;
    private final ReplayedSeats seats;
    private final ReplayedNames names;
    private final List<String> violations = new ArrayList<>();

    private PositionReplay(final List<Operation> history)
    {
        byPosition = history.stream().filter((it) -> it.isCompleted)
            .sorted(Comparator.<Operation>comparingLong((it) -> it.position)
                .thenComparing((it) -> it.kind.isRead()).thenComparing((it) -> it.kind == OperationKind.LOG_OUT)
                .thenComparingLong((it) -> it.eventSeq))
            .toList();
        seats = new ReplayedSeats(history);
        names = new ReplayedNames(history);
    }

    /** Describes the first violations, at most twenty; empty if there are none. */
    public static List<String> violations(final List<Operation> history)
    {
        final PositionReplay replay = new PositionReplay(history);
        replay.checkTime();
        replay.byPosition.forEach(replay::replay);
        return replay.violations;
    }

    /** Checks that an operation that ended before another one began has the lower position. */
    private void checkTime()
    {
        Operation firstReturned = null;
        for (int i = byPosition.size() - 1; i >= 0; i--)
        {
            final Operation operation = byPosition.get(i);
            if (firstReturned != null && firstReturned.returnedNs < operation.invokedNs &&
                isAfter(firstReturned, operation) && !operation.kind.isRead())
            {
                violate(operation, "began after this one had ended, but has a lower position: " + firstReturned);
            }
            if (firstReturned == null || operation.returnedNs < firstReturned.returnedNs)
            {
                firstReturned = operation;
            }
        }
    }

    /** A read at a position follows the write at that position. */
    private static boolean isAfter(final Operation earlier, final Operation later)
    {
        return earlier.position > later.position || earlier.kind.isRead() && earlier.position == later.position;
    }

    private void replay(final Operation operation)
    {
        final String violation = switch (operation.kind)
        {
            case ENTER -> enter(operation);
            case LOG_OUT -> logOut(operation);
            case CREATE, JOIN -> operation.isSuccessful() ? seats.takeSeat(operation) : refused(operation);
            case LEAVE -> operation.isSuccessful() ? seats.leave(operation) : refused(operation);
            case KICK -> operation.isNodeLost() ? refused(operation) : seats.leave(operation);
            case READ_USER -> readUser(operation);
            case READ_INSTANCES -> readInstances(operation);
        };
        if (violation != null)
        {
            violate(operation, violation);
        }
        final String outOfOrder = operation.kind.isRead() ? null : seats.onEvent(operation);
        if (outOfOrder != null)
        {
            violate(operation, outOfOrder);
        }
    }

    private String enter(final Operation operation)
    {
        return operation.isSuccessful() ? names.enter(operation) :
            operation.code == RefusalCode.NAME_TAKEN ? names.findTaken(operation) : "unexpected refusal";
    }

    private String logOut(final Operation operation)
    {
        seats.logOut(operation);
        return names.leave(operation);
    }

    private String refused(final Operation operation)
    {
        return switch (operation.code)
        {
            case INSTANCE_FULL -> seats.isFull(operation) ? null : "there is a free seat: " + seats.of(operation);
            case INSTANCE_ENDED -> seats.mayHaveEnded(operation) ? null : "it has not ended: " + seats.of(operation);
            case INSTANCE_UNKNOWN -> seats.isKnown(operation) ? "it was created before" : null;
            case ALREADY_SEATED -> seats.mayHaveSeat(operation) ? null : "the user has no seat";
            case NOT_SEATED -> seats.mayHaveNoSeat(operation) ? null : "the user has the seat";
            case SEAT_DECLINED, INSTANCE_NOT_STARTED -> null;
            case GAME_NODE_LOST -> loseGameNode(operation);
            case GAME_NODES_FULL, INSTANCE_UNAVAILABLE ->
                operation.kind == OperationKind.CREATE || operation.kind == OperationKind.JOIN ?
                    null : "unexpected refusal";
            case GAME_TYPE_UNKNOWN, RATE_LIMITED ->
                operation.kind == OperationKind.CREATE ? null : "unexpected refusal";
            default -> "unexpected refusal";
        };
    }

    private String loseGameNode(final Operation report)
    {
        seats.loseGameNode(report);
        return null;
    }

    private String readUser(final Operation read)
    {
        return read.isSuccessful() ? seats.read(read) :
            names.isPresent(read.user) && !names.mayHaveLeft(read.user) ? "the user exists" : null;
    }

    private String readInstances(final Operation read)
    {
        for (final OpenInstance open : read.found)
        {
            final String violation = seats.readOpen(read, open);
            if (violation != null)
            {
                return violation;
            }
        }
        return read.found.size() < FOUND_MAX ? seats.findMissing(read) : null;
    }

    private void violate(final Operation operation, final String sentence)
    {
        if (violations.size() < VIOLATIONS_MAX)
        {
            violations.add(operation + ": " + sentence);
        }
    }
}
