package io.muster.world.account;

import io.muster.codecs.RefusalCode;
import io.muster.world.link.CheckedText;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** The reason why a request about an account has failed. Its message is the name of the code. */
public final class AccountRefusal extends RuntimeException
{
    private static final long serialVersionUID = 1;
    private static final int ATTEMPTS_MAX = 3;
    private static final AccountRefusal OVERTAKEN = new AccountRefusal(RefusalCode.AUTH_BUSY);

    private final RefusalCode code;
    private final long untilMs;
    private final String detail;

    AccountRefusal(final RefusalCode code)
    {
        this(code, 0, "");
    }

    AccountRefusal(final RefusalCode code, final long untilMs, final String detail)
    {
        super(code.name(), null, false, false);
        this.code = code;
        this.untilMs = untilMs;
        this.detail = detail;
    }

    /** Returns the refusal with which a future has failed, or null if the error is another one. */
    public static AccountRefusal of(final Throwable error)
    {
        for (Throwable cause = error; cause != null; cause = cause.getCause())
        {
            if (cause instanceof AccountRefusal refusal)
            {
                return refusal;
            }
        }
        return null;
    }

    /** Returns the name that a service has approved. @throws AccountRefusal if the service has refused it. */
    static String nameOf(final CheckedText checked)
    {
        if (checked.code() != RefusalCode.NONE)
        {
            throw new AccountRefusal(checked.code(), 0, checked.text());
        }
        return checked.text();
    }

    static void require(final boolean holds, final RefusalCode code)
    {
        if (!holds)
        {
            throw new AccountRefusal(code);
        }
    }

    /**
     * Returns the refusal of a request whose account was changed between two of its steps, most often by its own repeat
     * on another node. No lock is held while a password is hashed, so {@link #restartIfOvertaken} starts it again.
     */
    static AccountRefusal overtaken()
    {
        return OVERTAKEN;
    }

    /** Runs the steps of a request. A refusal that the first step throws also fails the future. */
    static <T> CompletableFuture<T> restartIfOvertaken(final Supplier<CompletableFuture<T>> steps)
    {
        CompletableFuture<T> result = CompletableFuture.completedFuture(steps).thenCompose(Supplier::get);
        for (int attempt = 1; attempt < ATTEMPTS_MAX; attempt++)
        {
            result = result.exceptionallyCompose((error) ->
                of(error) == OVERTAKEN ? steps.get() : CompletableFuture.failedFuture(error));
        }
        return result;
    }

    public RefusalCode code()
    {
        return code;
    }

    /** Returns the epoch time at which a ban or a delay ends, or 0. */
    long untilMs()
    {
        return untilMs;
    }

    /** Returns the reason of a ban, or an empty text. */
    String detail()
    {
        return detail;
    }
}
