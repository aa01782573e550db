package io.muster.failover.simulation.travel;

import io.muster.game.Destination;
import io.muster.game.GameParameters;
import io.muster.game.NewInstance;
import org.agrona.DirectBuffer;

import java.util.List;

/**
 * The parameters of a new dungeon, which tell the invariant who must arrive.
 *
 * @param members  the users that go; with {@code isParty} only the user that asks. With an order, its account.
 * @param isParty  true if the party of that user goes.
 * @param isBroken true if the dungeon fails to start.
 * @param order    names the call of the {@link Portal} that has created the dungeon, or is empty.
 */
record Plan(List<Long> members, boolean isParty, boolean isBroken, String order)
{
    /** Returns the plan in some parameters, or null. */
    static Plan of(final DirectBuffer parameters)
    {
        return GameParameters.NONE.withBytes(parameters, 0, parameters.capacity()).as(Plan.class);
    }

    NewInstance dungeon()
    {
        return Destination.create(TravelGame.DUNGEON, GameParameters.of(this));
    }
}
