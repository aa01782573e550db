package io.muster.operations.host;

/**
 * The delay before a stopped process is restarted. It begins with a second and doubles up to a minute while the process
 * keeps stopping. A run of a minute resets it.
 */
final class RestartDelay
{
    private static final long FIRST_MS = 1_000;
    private static final long MAX_MS = 60_000;
    private static final long STABLE_MS = 60_000;

    private long delayMs = FIRST_MS;
    private long startMs;
    private long dueMs = -1;

    /** @param startMs when the agent began to watch the process. */
    RestartDelay(final long startMs)
    {
        this.startMs = startMs;
    }

    /**
     * Decides at intervals about a process that does not run. The first call sets the time of the restart.
     *
     * @return true if the process is to be restarted now.
     */
    boolean isDue(final long nowMs)
    {
        if (dueMs < 0)
        {
            delayMs = nowMs - startMs >= STABLE_MS ? FIRST_MS : delayMs;
            dueMs = nowMs + delayMs;
            delayMs = Math.min(2 * delayMs, MAX_MS);
        }
        if (nowMs < dueMs)
        {
            return false;
        }
        dueMs = -1;
        startMs = nowMs;
        return true;
    }
}
