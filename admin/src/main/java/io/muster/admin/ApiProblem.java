package io.muster.admin;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.admin.access.RetryLaterException;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.vertx.openapi.validation.ValidatorException;

import static io.muster.node.text.PlainJson.JSON;

/** The description of a failed request, as in RFC 9457. @param retryAfterMs 0 if a repetition does not help. */
record ApiProblem(int status, ErrorCode error, String detail, long retryAfterMs)
{
    private static final int BAD_REQUEST = 400;
    private static final int UNAUTHORIZED = 401;
    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;
    private static final int METHOD_NOT_ALLOWED = 405;
    private static final int CONFLICT = 409;
    private static final int PRECONDITION_FAILED = 412;
    private static final int TOO_LARGE = 413;
    private static final int UNPROCESSABLE = 422;
    private static final int TOO_MANY = 429;
    private static final int INTERNAL_ERROR = 500;
    private static final int UNAVAILABLE = 503;
    private static final int RETRY_MS = 1_000;
    private static final int MS_PER_S = 1_000;

    /** @param status of the failure if it has no cause. */
    static ApiProblem of(final int status, final Throwable cause)
    {
        if (cause instanceof RetryLaterException later)
        {
            final CodedException refusal = CodedException.of(later.getCause());
            return new ApiProblem(TOO_MANY, refusal.error(), sentence(refusal), later.retryAfterMs());
        }
        if (cause instanceof CodedException known)
        {
            final int mapped = statusOf(known.error());
            return new ApiProblem(mapped, known.error(), sentence(known), mapped == UNAVAILABLE ? RETRY_MS : 0);
        }
        final Throwable origin = cause == null || cause.getCause() == null ? cause : cause.getCause();
        if (origin instanceof ValidatorException invalid)
        {
            return new ApiProblem(BAD_REQUEST, ErrorCode.API_REQUEST_INVALID, ContractViolations.describe(invalid), 0);
        }
        return switch (status)
        {
            case NOT_FOUND -> new ApiProblem(status, ErrorCode.API_PATH_UNKNOWN, "there is no such path", 0);
            case METHOD_NOT_ALLOWED ->
                new ApiProblem(status, ErrorCode.API_PATH_UNKNOWN, "the path does not support this method", 0);
            case TOO_LARGE -> new ApiProblem(status, ErrorCode.API_REQUEST_INVALID, "the body is too large", 0);
            case INTERNAL_ERROR -> new ApiProblem(status, ErrorCode.COMMAND_BUG,
                "an unexpected error occurred; the log of the admin API contains it", 0);
            default -> new ApiProblem(status, ErrorCode.API_REQUEST_INVALID, "the request is malformed", 0);
        };
    }

    private static int statusOf(final ErrorCode error)
    {
        return switch (error)
        {
            case TOKEN_INVALID -> UNAUTHORIZED;
            case ROLE_MISSING -> FORBIDDEN;
            case MASTER_UNKNOWN, NODE_UNKNOWN, TARGET_UNKNOWN, OPERATION_UNKNOWN, SETTING_UNKNOWN, ACCOUNT_NOT_FOUND,
                OWNER_NOT_PARKED, REPORT_NOT_FOUND -> NOT_FOUND;
            case MESSAGE_NOT_FOUND, GUILD_NOT_FOUND, LEADERBOARD_NOT_FOUND, NO_INSTANCE -> NOT_FOUND;
            case KEY_REUSED -> UNPROCESSABLE;
            case STATE_CHANGED -> PRECONDITION_FAILED;
            case NOBODY_LEADS, REPLICAS_UNREACHABLE, RESULT_UNKNOWN, NOT_UP, WORLD_NODES_SILENT,
                WORLD_DATABASE_AWAY, STORE_AWAY -> UNAVAILABLE;
            default -> error.exitStatus() == ErrorCode.OPTION_INVALID.exitStatus() ? BAD_REQUEST : CONFLICT;
        };
    }

    /** The code has a member of its own. */
    private static String sentence(final CodedException known)
    {
        return known.getMessage().substring(known.error().code().length() + 1);
    }

    /** Returns the seconds for the header Retry-After, or 0. */
    long retryAfterS()
    {
        return (retryAfterMs + MS_PER_S - 1) / MS_PER_S;
    }

    ObjectNode toJson()
    {
        final ObjectNode json = JSON.createObjectNode()
            .put("type", "about:blank")
            .put("title", error.sentence())
            .put("status", status)
            .put("code", error.code())
            .put("detail", detail);
        return retryAfterMs == 0 ? json : json.put("retryAfterMs", retryAfterMs);
    }
}
