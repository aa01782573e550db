package io.muster.game.typed;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A game whose static collections are caches and a registry. */
@Rules(name = "pantry", seatsMax = 1)
public final class Pantry extends TypedGame<Pantry.Shelf>
{
    static final Map<String, int[]> CACHE = new HashMap<>();
    static final List<int[]> PATHS = new ArrayList<>();
    static final List<Jar> OPENED = new ArrayList<>();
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
