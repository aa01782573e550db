package io.muster.game.runner;

import io.muster.game.Destination;
import io.muster.game.LeaveReason;
import io.muster.game.Player;
import org.agrona.DirectBuffer;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Makes the calls by which a game decides on a group of players, all or none.
 * <p>
 * Released seats are vacated between the calls, at the same points as in a replay. A game that ends meanwhile is
 * terminated only by the host's next {@link GameRunner#applyEffects}, so it gets the calls for all members.
 */
public final class GroupCalls
{
    private GroupCalls()
    {
    }

    /**
     * Asks the game to let all members go.
     *
     * @return their states. The list ends before the first member that stays or has lost its seat, and then all stay.
     */
    public static List<DirectBuffer> handOver(final GameRunner runner, final int[] seats, final Destination destination)
    {
        final List<DirectBuffer> states = new ArrayList<>();
        for (final int seat : seats)
        {
            final DirectBuffer state = runner.handOver(seat, destination);
            runner.vacateSeats();
            if (state == null)
            {
                return states;
            }
            states.add(state);
        }
        return states.subList(0, (int)Arrays.stream(seats).takeWhile(runner::canReceive).count());
    }

    /** Removes a member that was handed over, unless the game has released it since. */
    public static void leave(final GameRunner runner, final int seat)
    {
        if (runner.occupant(seat) != null)
        {
            runner.leave(seat, LeaveReason.LEFT);
            runner.vacateSeats();
        }
    }

    /** Tells the game for each member that still has its seat why the group stays. */
    public static void refuse(
        final GameRunner runner, final int[] seats, final Destination destination, final String code)
    {
        for (final int seat : seats)
        {
            runner.transferRefused(seat, destination, code);
            runner.vacateSeats();
        }
    }

    /**
     * Asks the game for a free seat for each member. If all are granted, the host continues with a
     * {@link GameRunner#join} for each, and vacates no seat in between.
     *
     * @return the index of the member that the game has declined, or at whose attempt it has ended; or -1.
     */
    public static int joinAttempt(final GameRunner runner, final int[] seats, final List<Player> members)
    {
        for (int i = 0; i < seats.length; i++)
        {
            runner.vacateSeats();
            if (!runner.joinAttempt(seats[i], members.get(i)))
            {
                return i;
            }
            runner.listener.onMemberAccepted();
            if (runner.isEnding())
            {
                return i;
            }
        }
        return -1;
    }
}
