package io.muster.game.service;

/** Ends a call without any effect. The caller receives the code. */
public final class CallRefusal extends RuntimeException
{
    private static final long serialVersionUID = 1;

    /** @param code 1 to 48 of {@code A-Z 0-9 _}, such as {@code ALREADY_CLAIMED}. */
    public CallRefusal(final String code)
    {
        super(code, null, false, false);
        if (!code.matches("[A-Z0-9_]{1,48}"))
        {
            throw new IllegalArgumentException("the code of a refusal is 1 to 48 of A-Z 0-9 _, not '" + code + "'");
        }
    }

    /** Returns the code. */
    public String code()
    {
        return getMessage();
    }
}
