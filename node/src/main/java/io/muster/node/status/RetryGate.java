package io.muster.node.status;

import io.muster.node.status.HttpCaller.HttpReply;
import org.agrona.concurrent.EpochClock;

import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.TimeUnit;

/** Keeps the requests to one endpoint back for as long as its last refusal has asked with Retry-After. Thread-safe. */
public final class RetryGate
{
    /** A longer wait counts as this time, so that one wrong header does not stop an endpoint for good. */
    public static final long WAIT_MS_MAX = TimeUnit.HOURS.toMillis(1);

    private final EpochClock clock;
    private long fromMs;
    private long untilMs;

    public RetryGate(final EpochClock clock)
    {
        this.clock = clock;
    }

    /** @throws IOException without a secret, if a request must wait. A clock that was set back ends the wait. */
    public synchronized void pass() throws IOException
    {
        final long nowMs = clock.time();
        if (nowMs >= fromMs && nowMs < untilMs)
        {
            throw new IOException("its Retry-After asks for no request before " +
                Instant.ofEpochMilli(untilMs).truncatedTo(ChronoUnit.SECONDS));
        }
    }

    /** Returns the reply. */
    public synchronized HttpReply note(final HttpReply reply)
    {
        if (reply.status() / 100 != 2 && reply.retryAfterMs() > 0)
        {
            fromMs = clock.time();
            untilMs = fromMs + Math.min(WAIT_MS_MAX, reply.retryAfterMs());
        }
        return reply;
    }
}
