package io.muster.game.old;

import io.muster.game.Stage;

/** A way in which an instance behaves that began under earlier {@link InstanceRules}. */
public enum OldInstanceRule
{
    /** A typed game of format 1 has the snapshots and the outputs of 0.3. */
    TYPED_GAMES_OF_0_3(6),
    /** The clock is never corrected, and waits ignore absent players and a late master. */
    PLAIN_TIME(6),
    /** The snapshot of a typed game copies views and most constants. */
    SNAPSHOTS_OF_0_4(7),
    /** The limit of transfers holds for a whole tick with its inputs. */
    TRANSFERS_PER_TICK(7),
    /** No group travels, and a traveller that is declined does not turn back. */
    NO_GROUPS(7),
    /** A typed sample game runs in its {@link OldSampleForm}. */
    SAMPLES_IN_FORMAT_1(8),

    /** In an old jar, {@code end} waits for no single transfer: the game expects no call before {@code terminate}. */
    END_BEFORE_TRANSFER(8),

    /** A game that has ended drops a player for whom an area has no room at the first request. */
    NO_WAIT_FOR_AREAS(8),

    /** The actions of a join take effect at once, and a lock refuses the founders of a room too. */
    PARTIAL_STARTS(8),

    /** The game gets no {@code leave} for a player that it has released. */
    SILENT_RELEASES(8),

    /** A player sees the secrets of the previous player of its seat. */
    INHERITED_SECRETS(8),

    /** The snapshot of a typed game shows which parts its players and accounts share, which differs in a copy. */
    SHARED_API_VALUES(8);

    private final int firstWithout;

    OldInstanceRule(final int firstWithout)
    {
        this.firstWithout = firstWithout;
    }

    public boolean holdsFor(final Stage stage)
    {
        return stage instanceof InstanceRules instance && instance.rules() < firstWithout;
    }
}
