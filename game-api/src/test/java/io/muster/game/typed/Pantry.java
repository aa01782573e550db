package io.muster.game.typed;

import java.util.HashMap;
import java.util.Map;

/** A game without the edition whose static maps are a cache and a registry. */
@Rules(name = "pantry", seatsMax = 1)
public final class Pantry extends TypedGame<Pantry.Shelf>
{
    static final Map<String, int[]> CACHE = new HashMap<>();
    static final Map<String, Jar> JARS = new HashMap<>(Map.of("honey", new Jar()));

    static final class Jar
    {
        int grams;
    }

    static final class Shelf
    {
        @SeenBy(SeenBy.Audience.NOBODY)
        Object anything;
    }
}
