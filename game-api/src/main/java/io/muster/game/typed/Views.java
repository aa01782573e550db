package io.muster.game.typed;

import io.muster.game.typed.wire.RunReader;
import io.muster.game.typed.wire.RunWriter;

/** Keeps the view of each seat. Unless a field depends on the player, all share the view of the spectators. */
interface Views
{
    int SPECTATOR = -1;

    /** Stands for the acknowledged tick of a view that nobody has. */
    int ABSENT = -1;

    /** @param seat or {@link #SPECTATOR}. */
    View of(int seat);

    /** Takes the state of a tick, before {@link #update} is called for the spectators and for each seat. */
    void advance(int tick, int[] state);

    /** @param ack no later delta of this view needs an earlier base; or {@link #ABSENT}. */
    void update(int seat, int ack);

    /** @param state the slots that the snapshot has already. */
    void write(RunWriter writer, int[] state);

    void read(RunReader reader, int[] state);
}
