package io.muster.admin.access;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Delays clients that keep sending invalid tokens: five attempts are free, then the pause doubles from a second up to
 * 15 minutes. It is counted per address and token id, so that a client cannot lock out the token of another one. Any
 * thread may use it.
 */
final class FailedLogins
{
    static final int FREE = 5;
    static final int ENTRIES_MAX = 10_000;

    private static final long PAUSE_MAX_MS = TimeUnit.MINUTES.toMillis(15);
    private static final int DOUBLINGS_MAX = 20;

    private final Map<String, Attempts> entries = new LinkedHashMap<>()
    {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(final Map.Entry<String, Attempts> eldest)
        {
            return size() > ENTRIES_MAX;
        }
    };

    private record Attempts(int failures, long untilMs)
    {
    }

    /** Returns the time until the client may retry, or 0. */
    synchronized long pauseMs(final String client, final long nowMs)
    {
        final Attempts entry = entries.get(client);
        return entry == null ? 0 : Math.max(0, entry.untilMs - nowMs);
    }

    synchronized void onFailure(final String client, final long nowMs)
    {
        final Attempts previous = entries.remove(client);
        final boolean isOld = previous == null || nowMs - previous.untilMs > PAUSE_MAX_MS;
        final int failures = isOld ? 1 : previous.failures + 1;
        final long pauseMs = failures < FREE ? 0 :
            Math.min(PAUSE_MAX_MS, TimeUnit.SECONDS.toMillis(1) << Math.min(failures - FREE, DOUBLINGS_MAX));
        entries.put(client, new Attempts(failures, nowMs + pauseMs));
    }

    synchronized void onSuccess(final String client)
    {
        entries.remove(client);
    }
}
