package io.muster.game.runner;

import java.util.List;

/**
 * The end of a run of a call.
 *
 * @param code    NONE, or the name of a refusal. The effects of a refused call are only its reads.
 * @param text    the JSON of the result; the author's code for CALL_DECLINED; or the detail of another refusal.
 * @param failure what the method has thrown by mistake, or null.
 */
public record CallResult(String code, String text, List<CallEffect> effects, Throwable failure)
{
    /** The code of a call that has succeeded, and of one that must run again with more documents. */
    public static final String NONE = "NONE";

    /** The code of a {@link io.muster.game.service.CallRefusal}. */
    public static final String DECLINED = "CALL_DECLINED";

    /** The code of a call that has read other balance data than its caller has seen. */
    public static final String OUTDATED = "CONFIG_CHANGED";

    /** The fact that a run reads when it uses its random numbers. */
    static final String RANDOM = "random";

    /** True if the method may have used its random numbers. A run that has failed without any effects may have. */
    public boolean hasDrawn()
    {
        return failure != null && effects.isEmpty() ||
            effects.stream().anyMatch((it) -> it.collection().equals(CallInput.FACTS) && it.name().equals(RANDOM));
    }
}
