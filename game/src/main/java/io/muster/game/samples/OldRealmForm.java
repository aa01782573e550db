package io.muster.game.samples;

import io.muster.game.old.OldSampleForm;
import io.muster.game.typed.Fields;
import io.muster.game.typed.wire.Slots;

import java.util.Arrays;

/** The state of the {@link Realm} in instances that began before 0.6. */
public final class OldRealmForm implements OldSampleForm<Realm.Road>
{
    private static final String INT = " int -2147483648 2147483647";
    private static final int HEROES_AT = 15;
    private static final int HEROES_MAX = 64;
    private static final int HERO_SLOTS = 13;

    @Override
    public Class<Realm.Road> stateType()
    {
        return Realm.Road.class;
    }

    @Override
    public String shape()
    {
        return "record 3 state - record 2 ground - list 7 long heroes - map 64 record 4 seat seat" + INT + " cell -" +
            INT + " bag owner list 4 long movedTick nobody long inputs - record 1 walk - record 1 step - int -1 1" +
            " events - record 3 Arrived - record 2 area - text 32 bag - list 4 long PickedUp - record 1 bag - list 4" +
            " long GateShut - record 1 code - text 32";
    }

    @Override
    public void write(final Realm.Road road, final int[] state)
    {
        state[0] = road.ground.length;
        for (int cell = 0; cell < road.ground.length; cell++)
        {
            Slots.putLong(road.ground[cell], state, 1 + 2 * cell);
        }
        Fields.putEntities(road.heroes, state, HEROES_AT, HERO_SLOTS, (hero, slots, at) ->
        {
            slots[at] = hero.seat;
            slots[at + 1] = hero.cell;
            Fields.putList(hero.bag, Fields.cut(hero.bag.size(), 4, "Realm.Walker.bag"), slots, at + 2, 2,
                Slots::putLong);
            Slots.putLong(hero.movedTick, slots, at + 11);
        });
    }

    @Override
    public void read(final Realm.Road road, final int[] state)
    {
        Arrays.setAll(road.ground, (cell) -> Slots.getLong(state, 1 + 2 * cell));
        Fields.getEntities(road.heroes, state, HEROES_AT, HEROES_MAX, HERO_SLOTS, (old, slots, at) ->
        {
            final Realm.Walker hero = new Realm.Walker();
            hero.seat = slots[at];
            hero.cell = slots[at + 1];
            Fields.getList(hero.bag, slots, at + 2, 2, (none, same, gem) -> Slots.getLong(same, gem));
            hero.movedTick = Slots.getLong(slots, at + 11);
            return hero;
        });
    }
}
