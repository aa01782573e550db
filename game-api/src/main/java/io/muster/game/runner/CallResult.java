package io.muster.game.runner;

import java.util.List;

/**
 * The end of a run of a call.
 *
 * @param code    NONE, or the name of a refusal. The effects of a refused call are only its reads.
 * @param text    the JSON of the result; the author's code for CALL_DECLINED; or the detail of another refusal.
 * @param failure what the method has thrown by mistake, or null.
 * @param hasDrawn true if the method may have used its random numbers.
 */
public record CallResult(String code, String text, List<CallEffect> effects, Throwable failure, boolean hasDrawn)
{
    /** The code of a call that has succeeded, and of one that must run again with more documents. */
    public static final String NONE = "NONE";

    /** The code of a {@link io.muster.game.service.CallRefusal}. */
    public static final String DECLINED = "CALL_DECLINED";

    /** Creates a result from outside the run. A method that has failed may have drawn before. */
    public CallResult(final String code, final String text, final List<CallEffect> effects, final Throwable failure)
    {
        this(code, text, effects, failure, failure != null);
    }
}
