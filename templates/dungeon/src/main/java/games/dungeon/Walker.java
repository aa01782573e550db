package games.dungeon;

import games.dungeon.Balance.Role;
import io.muster.game.typed.SeenBy;

/** A hero on foot. The page predicts the own hero by the same rule, in walk.ts. Whole pixels keep the two equal. */
class Walker extends Point
{
    static final int RADIUS = 10;
    static final int ROLL_STEPS = 5;
    static final int ROLL_WAIT_STEPS = 24;
    private static final int STEPS_SAVED_MAX = 5;

    String name = "";
    Role role = Role.KNIGHT;

    /** The steps until the next roll. The roll itself is the first of them. */
    int rollWait;

    /** A walker earns one step in each tick, so a client that sends more inputs is no faster. */
    @SeenBy(SeenBy.Audience.NOBODY)
    int steps = 1;

    @SeenBy(SeenBy.Audience.NOBODY)
    long travelTick;

    /** Allows one request a second, since the transfers of a tick have a limit that all players share. */
    boolean mayTravel(final long tick)
    {
        final boolean isAllowed = tick >= travelTick;
        travelTick = isAllowed ? tick + Dungeon.SECOND : travelTick;
        return isAllowed;
    }

    void earnStep()
    {
        steps = Math.min(STEPS_SAVED_MAX, steps + 1);
    }

    /** Makes a step, if the walker has earned one. Returns true if the step begins a roll. */
    boolean walk(final TileMap map, final int dx, final int dy, final boolean wantsRoll)
    {
        if (steps == 0)
        {
            return false;
        }
        steps--;
        final boolean beginsRoll = wantsRoll && rollWait == 0 && (dx != 0 || dy != 0);
        rollWait = beginsRoll ? ROLL_WAIT_STEPS : Math.max(0, rollWait - 1);
        final int pixels = (dx != 0 && dy != 0 ? 6 : 8) * (rollWait > ROLL_WAIT_STEPS - ROLL_STEPS ? 5 : 2) / 2;
        for (int i = 0; i < pixels; i++)
        {
            x += map.fits(x + dx, y, RADIUS) ? dx : 0;
            y += map.fits(x, y + dy, RADIUS) ? dy : 0;
        }
        return beginsRoll;
    }
}
