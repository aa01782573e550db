package io.muster.game.typed;

import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Tells the author of a game about a field, once in a process: in a test, in {@code dev}, and in the log of a node. */
final class Warnings
{
    private static final Set<String> WARNED = ConcurrentHashMap.newKeySet();
    /** Generated code writes slots without knowing its game. So a cut waits here until the game takes it. */
    private static final ThreadLocal<String> CUT = new ThreadLocal<>();

    private Warnings()
    {
    }

    /** True if a field has had its warning. Asking first spares a game that goes on the garbage of the text. */
    static boolean has(final String field)
    {
        return WARNED.contains(field);
    }

    /** Notes that a field is cut. Returns true if it still needs its warning. */
    static boolean onCut(final String field)
    {
        CUT.set(Objects.requireNonNullElse(CUT.get(), field));
        return !has(field);
    }

    /** Returns an earlier field, or else the first field that this thread has cut since the last call, or null. */
    static String takeCut(final String earlier)
    {
        final String field = CUT.get();
        CUT.set(null);
        return earlier != null ? earlier : field;
    }

    static void add(final String field, final String problem)
    {
        if (WARNED.add(field))
        {
            System.err.println("muster: M1110 " + field + " " + problem);
        }
    }
}
