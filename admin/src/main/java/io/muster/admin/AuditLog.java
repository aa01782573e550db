package io.muster.admin;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.admin.access.Caller;
import io.muster.admin.access.RequestCredentials;
import io.muster.node.error.ErrorCode;
import io.vertx.core.http.HttpServerRequest;

import java.io.PrintStream;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;

import static io.muster.node.text.PlainJson.JSON;

/**
 * Writes one JSON line to the standard output for each change and each refused request, to be collected by the log
 * system of the operator. The replicated record of a change is its operation. Any thread may use it.
 */
final class AuditLog
{
    private final AtomicLong failedLogins = new AtomicLong();
    private final PrintStream out;

    AuditLog(final PrintStream out)
    {
        this.out = out;
    }

    /** @param callerOrNull null if the token was invalid. */
    void refused(final Caller callerOrNull, final HttpServerRequest request, final ErrorCode error)
    {
        if (RequestCredentials.hasToken(request) &&
            (error == ErrorCode.TOKEN_INVALID || error == ErrorCode.LOGINS_TOO_MANY))
        {
            failedLogins.incrementAndGet();
        }
        write(callerOrNull, request, "refused", error.code());
    }

    void accepted(final Caller caller, final HttpServerRequest request)
    {
        write(caller, request, "accepted", "");
    }

    /** Returns the number of refused requests that had an invalid token. An ended session is none of them. */
    long failedLogins()
    {
        return failedLogins.get();
    }

    private void write(
        final Caller callerOrNull, final HttpServerRequest request, final String outcome, final String code)
    {
        final ObjectNode line = JSON.createObjectNode()
            .put("audit", outcome)
            .put("time", Instant.now().toString())
            .put("action", request.method() + " " + request.path())
            .put("code", code)
            .put("address", request.remoteAddress().hostAddress())
            .put("via", RequestCredentials.via(request));
        if (callerOrNull != null)
        {
            line.put("by", callerOrNull.name()).put("role", callerOrNull.role().word())
                .put("tokenId", callerOrNull.tokenId());
        }
        out.println(line);
    }
}
