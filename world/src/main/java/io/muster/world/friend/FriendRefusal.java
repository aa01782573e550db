package io.muster.world.friend;

import io.muster.codecs.RefusalCode;

import java.util.concurrent.CompletionException;

/** The reason for which a list of friends was not read or changed. */
public final class FriendRefusal extends RuntimeException
{
    private static final long serialVersionUID = 1;

    private final RefusalCode code;

    FriendRefusal(final RefusalCode code)
    {
        super(code.name(), null, false, false);
        this.code = code;
    }

    static void require(final boolean isValid, final RefusalCode code)
    {
        if (!isValid)
        {
            throw new FriendRefusal(code);
        }
    }

    /** Returns the code with which a future has failed. Any other failure counts as STORE_AWAY. */
    public static RefusalCode codeOf(final Throwable failure)
    {
        final Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        return cause instanceof FriendRefusal refusal ? refusal.code : RefusalCode.STORE_AWAY;
    }
}
