package io.muster.game.typed;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Tells the author of a game about a field, once in a process: in a test, in {@code dev}, and in the log of a node. */
final class Warnings
{
    private static final Set<String> WARNED = ConcurrentHashMap.newKeySet();

    private Warnings()
    {
    }

    /** True if a field has had its warning. Asking first spares a game that goes on the garbage of the text. */
    static boolean has(final String field)
    {
        return WARNED.contains(field);
    }

    static void add(final String field, final String problem)
    {
        if (WARNED.add(field))
        {
            System.err.println("muster: M1110 " + field + " " + problem);
        }
    }
}
