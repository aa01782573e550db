package io.muster.world.link;

import io.muster.codecs.RefusalCode;

/** The reason why a query to the replicas or a read of a database has failed. Its message is the name of the code. */
public final class ReadRefusal extends RuntimeException
{
    private static final long serialVersionUID = 1;

    private final RefusalCode code;

    public ReadRefusal(final RefusalCode code)
    {
        super(code.name(), null, false, false);
        this.code = code;
    }

    /** Returns the code with which a future has failed, or the given code if the error is no refusal. */
    public static RefusalCode codeOf(final Throwable error, final RefusalCode otherwise)
    {
        for (Throwable cause = error; cause != null; cause = cause.getCause())
        {
            if (cause instanceof ReadRefusal refusal)
            {
                return refusal.code;
            }
        }
        return otherwise;
    }
}
