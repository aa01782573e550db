package io.muster.game.runner;

import java.util.regex.Pattern;

/** Separates failures of a game, which end its instance, from fatal errors of the JVM. */
final class GameErrors
{
    private static final Pattern OUTSIDE_HEAP = Pattern.compile("(?i)Metaspace|class space|native|direct|allocate \\d");

    private GameErrors()
    {
    }

    /**
     * Loads this class and the classes that it names. With a full heap, loading would throw a second OutOfMemoryError,
     * which hides the stack of the game.
     */
    static void load()
    {
        rethrowIfFatal(new StackOverflowError());
        isOnlyTheGames(new OutOfMemoryError());
    }

    /**
     * Returns a throwable that ends only the instance. That includes a StackOverflowError: it is caused by an infinite
     * recursion of the game, and the stack has been unwound where it is caught. It also includes a lack of heap
     * that has ended with the call.
     *
     * @throws VirtualMachineError the given one, when the process is no longer reliable.
     */
    static Throwable rethrowIfFatal(final Throwable thrown)
    {
        if (thrown instanceof final VirtualMachineError fatal && !(thrown instanceof StackOverflowError) &&
            !isOnlyTheGames(fatal))
        {
            throw fatal;
        }
        return thrown;
    }

    /**
     * True if the process can go on. The JDK also throws this error for a length that no array can have. Half an array
     * of arrays, or the list of a method that has thrown, is garbage by now, so a collection decides.
     */
    private static boolean isOnlyTheGames(final VirtualMachineError error)
    {
        if (!(error instanceof OutOfMemoryError))
        {
            return false;
        }
        if (isHeapFull())
        {
            System.gc();
        }
        return !isHeapFull() && !OUTSIDE_HEAP.matcher(String.valueOf(error.getMessage())).find();
    }

    private static boolean isHeapFull()
    {
        final Runtime heap = Runtime.getRuntime();
        return heap.totalMemory() - heap.freeMemory() > LastingHeap.BYTES / 16 * 15;
    }
}
