package io.muster.game.typed;

import java.util.Map;

/** Constants of {@link Dungeon} in a class of their own. */
final class Bestiary
{
    static final Map<String, Dungeon.Mob> MOBS = Map.of("rat", new Dungeon.Mob());

    private Bestiary()
    {
    }
}
