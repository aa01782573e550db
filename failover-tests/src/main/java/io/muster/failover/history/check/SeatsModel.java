package io.muster.failover.history.check;

import java.util.Set;
import java.util.TreeSet;

/** The seats of one instance, which ends when the last user leaves. */
public final class SeatsModel implements SequentialModel<SeatsModel.SeatsState, SeatsModel.SeatCall>
{
    /** Operations of a user on a seat. */
    public enum SeatAction
    {
        /** Takes a seat; the first user creates the instance. */
        TAKE,
        /** Gives the seat up, or is removed from it. */
        GIVE_UP,
        /** Logs out, with a seat or without. */
        LOG_OUT,
        /** Requests a seat, and is refused because all are taken. */
        FIND_FULL,
        /** Requests a seat, and is refused because the instance has ended. */
        FIND_ENDED,
        /** Gives a seat up, and is refused because it has none. */
        FIND_NONE,
        /** The game node is lost: the instance ends, and all users lose their seats. */
        LOSE_NODE
    }

    /** An operation of a user. */
    public record SeatCall(SeatAction action, long user)
    {
    }

    /** The users with a seat. */
    public record SeatsState(Set<Long> users, boolean isEnded)
    {
    }

    private final int seatsMax;

    public SeatsModel(final int seatsMax)
    {
        this.seatsMax = seatsMax;
    }

    @Override
    public SeatsState initialState()
    {
        return new SeatsState(Set.of(), false);
    }

    @Override
    public SeatsState step(final SeatsState state, final SeatCall call, final boolean isCompleted)
    {
        final boolean hasSeat = state.users.contains(call.user);
        return switch (call.action)
        {
            case TAKE -> hasSeat || state.isEnded || state.users.size() == seatsMax ? null : with(state, call.user);
            case GIVE_UP -> hasSeat ? without(state, call.user) : null;
            case LOG_OUT -> hasSeat ? without(state, call.user) : isCompleted ? state : null;
            case FIND_FULL -> state.users.size() == seatsMax && !hasSeat ? state : null;
            case FIND_ENDED -> state.isEnded ? state : null;
            case FIND_NONE -> hasSeat ? null : state;
            case LOSE_NODE -> state.equals(initialState()) ? null : new SeatsState(Set.of(), true);
        };
    }

    private static SeatsState with(final SeatsState state, final long user)
    {
        final Set<Long> users = new TreeSet<>(state.users);
        users.add(user);
        return new SeatsState(users, false);
    }

    private static SeatsState without(final SeatsState state, final long user)
    {
        final Set<Long> users = new TreeSet<>(state.users);
        users.remove(user);
        return new SeatsState(users, users.isEmpty());
    }
}
