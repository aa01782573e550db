package io.muster.game.samples;

import io.muster.game.old.OldSampleForm;
import io.muster.game.typed.Fields;

/** The state of the {@link TypedArena} in instances that began before 0.6. */
public final class OldTypedArenaForm implements OldSampleForm<TypedArena.Round>
{
    private static final String INT = " - int -2147483648 2147483647";
    private static final int AVATARS_MAX = 16;
    private static final int AVATAR_SLOTS = 3;

    @Override
    public Class<TypedArena.Round> stateType()
    {
        return TypedArena.Round.class;
    }

    @Override
    public String shape()
    {
        return "record 3 state - record 2 ticksLeft" + INT + " avatars - map 16 record 3 moves" + INT + " x" + INT +
            " y" + INT + " inputs - record 1 move - record 2 dx - int -1 1 dy - int -1 1 events - record 0";
    }

    @Override
    public void write(final TypedArena.Round round, final int[] state)
    {
        state[0] = round.ticksLeft;
        Fields.putEntities(round.avatars, state, 1, AVATAR_SLOTS, (avatar, slots, at) ->
        {
            slots[at] = avatar.moves;
            slots[at + 1] = avatar.x;
            slots[at + 2] = avatar.y;
        });
    }

    @Override
    public void read(final TypedArena.Round round, final int[] state)
    {
        round.ticksLeft = state[0];
        Fields.getEntities(round.avatars, state, 1, AVATARS_MAX, AVATAR_SLOTS, (old, slots, at) ->
        {
            final TypedArena.Avatar avatar = new TypedArena.Avatar();
            avatar.moves = slots[at];
            avatar.x = slots[at + 1];
            avatar.y = slots[at + 2];
            return avatar;
        });
    }
}
