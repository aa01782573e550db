package io.muster.world.account;

import io.muster.codecs.RefusalCode;
import org.agrona.concurrent.EpochClock;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Logs why tokens and tickets are refused, since players get only a code. Any thread may call the methods. */
final class RefusedTokens
{
    private static final long PAUSE_MS = 10_000;
    private static final int REASON_LENGTH_MAX = 300;

    private final AtomicLong nextMs = new AtomicLong(Long.MIN_VALUE);
    private final String subject;
    private final EpochClock clock;
    private final Consumer<String> warnings;

    /** @param subject such as {@code a ticket of Steam}. */
    RefusedTokens(final String subject, final EpochClock clock, final Consumer<String> warnings)
    {
        this.subject = subject;
        this.clock = clock;
        this.warnings = warnings;
    }

    /** Returns a refusal, and logs one reason in ten seconds. @param reason may contain any text of a player. */
    AccountRefusal refuse(final RefusalCode code, final String reason)
    {
        final long nowMs = clock.time();
        if (nextMs.getAndUpdate((dueMs) -> nowMs >= dueMs ? nowMs + PAUSE_MS : dueMs) <= nowMs)
        {
            warnings.accept(subject + " was refused with " + code + ": " +
                reason.substring(0, Math.min(reason.length(), REASON_LENGTH_MAX)).replaceAll("[^ -~]", "?"));
        }
        return new AccountRefusal(code);
    }
}
