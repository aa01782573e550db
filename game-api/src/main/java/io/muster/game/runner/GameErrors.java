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
    }

    /**
     * Returns a throwable that ends only the instance. That includes a StackOverflowError: it is caused by an infinite
     * recursion of the game, and the stack has been unwound where it is caught.
     *
     * @throws VirtualMachineError the given one, when the process is no longer reliable.
     */
    static Throwable rethrowIfFatal(final Throwable thrown)
    {
        if (thrown instanceof final VirtualMachineError fatal && !(thrown instanceof StackOverflowError))
        {
            throw fatal;
        }
        return thrown;
    }
}
