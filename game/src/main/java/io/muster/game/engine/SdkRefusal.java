package io.muster.game.engine;

import io.muster.codecs.RefusalCode;

import java.util.concurrent.CompletionException;

/** The refusal of a request of an engine server. */
final class SdkRefusal extends RuntimeException
{
    private static final long serialVersionUID = 1L;

    final RefusalCode code;

    SdkRefusal(final RefusalCode code, final String sentence)
    {
        super(sentence, null, false, false);
        this.code = code;
    }

    /** Throws ARGUMENTS_INVALID unless a condition holds. */
    static void require(final boolean holds, final String sentence)
    {
        if (!holds)
        {
            throw new SdkRefusal(RefusalCode.ARGUMENTS_INVALID, sentence);
        }
    }

    /** Returns the refusal behind the failure of a future. */
    static SdkRefusal of(final Throwable failure)
    {
        final Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        return cause instanceof SdkRefusal refusal ? refusal :
            new SdkRefusal(RefusalCode.CALL_FAILED, cause.toString());
    }

    int httpStatus()
    {
        return switch (code)
        {
            case ARGUMENTS_INVALID -> 400;
            case KEY_FORGED, METHOD_FORBIDDEN -> 403;
            case METHOD_UNKNOWN, USER_UNKNOWN -> 404;
            case PAYLOAD_TOO_LARGE -> 413;
            case RATE_LIMITED -> 429;
            case CALL_FAILED -> 500;
            case TEMPLATE_UNKNOWN -> 501;
            default -> 409;
        };
    }

    int grpcStatus()
    {
        return switch (code)
        {
            case ARGUMENTS_INVALID -> 3;
            case PAYLOAD_TOO_LARGE, RATE_LIMITED -> 8;
            case METHOD_UNKNOWN, TEMPLATE_UNKNOWN -> 12;
            default -> 9;
        };
    }
}
