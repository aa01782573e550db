package io.muster.game.runner;

/** Separates failures of a game, which end its instance, from fatal errors of the JVM. */
final class GameErrors
{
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
        isOneLargeRequest(new OutOfMemoryError());
    }

    /**
     * Returns a throwable that ends only the instance. That includes a StackOverflowError: it is caused by an infinite
     * recursion of the game, and the stack has been unwound where it is caught. It also includes an array that is
     * larger than the heap.
     *
     * @throws VirtualMachineError the given one, when the process is no longer reliable.
     */
    static Throwable rethrowIfFatal(final Throwable thrown)
    {
        if (thrown instanceof final VirtualMachineError fatal && !(thrown instanceof StackOverflowError) &&
            !isOneLargeRequest(fatal))
        {
            throw fatal;
        }
        return thrown;
    }

    /** The JVM has collected all garbage before this error. If much is free, no other allocation has failed. */
    private static boolean isOneLargeRequest(final VirtualMachineError error)
    {
        final Runtime heap = Runtime.getRuntime();
        final boolean isOfHeap = "Java heap space".equals(error.getMessage()) ||
            "Requested array size exceeds VM limit".equals(error.getMessage());
        return heap.totalMemory() - heap.freeMemory() < heap.maxMemory() / 8 * 7 && isOfHeap;
    }
}
