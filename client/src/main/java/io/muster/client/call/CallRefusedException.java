package io.muster.client.call;

import io.muster.codecs.CallRefusedDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.frame.RefusalSentences;
import io.muster.codecs.player.RefusalClass;

/** The reason for which a call or a login to an account has failed. */
public final class CallRefusedException extends RuntimeException
{
    private static final long serialVersionUID = 1;

    private final RefusalCode code;
    private final String detail;
    private final long untilMs;
    private final boolean isOutcomeUnknown;

    /** Creates the refusal of a call that has changed nothing. */
    public CallRefusedException(final RefusalCode code)
    {
        this(code, "", 0, false);
    }

    /** Creates the refusal that a node has sent. */
    public CallRefusedException(final CallRefusedDecoder message)
    {
        this(message.code(), message.detail(), message.untilMs(), false);
    }

    CallRefusedException(
        final RefusalCode code, final String detail, final long untilMs, final boolean isOutcomeUnknown)
    {
        super(RefusalSentences.of(code) + (detail.isEmpty() ? "" : ": " + detail), null, false, false);
        this.code = code;
        this.detail = detail;
        this.untilMs = untilMs;
        this.isOutcomeUnknown = isOutcomeUnknown;
    }

    /** Returns the failure of a call or request that was sent and has no reply. */
    public static CallRefusedException ofUnknownOutcome(final RefusalCode code)
    {
        return new CallRefusedException(code, "", 0, true);
    }

    public RefusalCode code()
    {
        return code;
    }

    /** Returns the code with which a service has declined, or the operator's reason for a ban; otherwise empty. */
    public String detail()
    {
        return detail;
    }

    /** Returns the epoch time at which a ban or a delay ends; 0 if there is no end. */
    public long untilMs()
    {
        return untilMs;
    }

    /** True if the call was sent and has no reply, so that it may have had its effect. Otherwise nothing changed. */
    public boolean isOutcomeUnknown()
    {
        return isOutcomeUnknown;
    }

    /** Returns this refusal for a call that may have had its effect. */
    public CallRefusedException withUnknownOutcome()
    {
        return new CallRefusedException(code, detail, untilMs, true);
    }

    /** True if a node has only asked to repeat the call later, which the SDK does. */
    public boolean isTemporary()
    {
        return RefusalClass.TEMPORARY.has(code) && !RefusalClass.REPLICA.has(code) &&
            (code != RefusalCode.NO_WORLD_NODE || untilMs != 0);
    }
}
