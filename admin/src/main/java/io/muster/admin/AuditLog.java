package io.muster.admin;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.admin.access.Caller;
import io.muster.node.error.ErrorCode;

import java.io.PrintStream;
import java.time.Instant;

/**
 * Writes one JSON line to the log of the process for each change and each refused request, to be collected by the log
 * system of the operator. The replicated record of a change is its operation. Any thread may use it.
 */
final class AuditLog
{
    private final ObjectMapper mapper = new ObjectMapper();
    private final PrintStream out;

    AuditLog(final PrintStream out)
    {
        this.out = out;
    }

    /** @param callerOrNull null if the token was invalid. @param action such as {@code POST /v1/operations}. */
    void refused(final Caller callerOrNull, final String address, final String action, final ErrorCode error)
    {
        write(callerOrNull, address, action, "refused", error.code());
    }

    /** @param outcome such as {@code done}. */
    void changed(final Caller caller, final String action, final String outcome)
    {
        write(caller, caller.address(), action, outcome, "");
    }

    private void write(
        final Caller callerOrNull, final String address, final String action, final String outcome, final String code)
    {
        final ObjectNode line = mapper.createObjectNode()
            .put("audit", outcome)
            .put("time", Instant.now().toString())
            .put("action", action)
            .put("code", code)
            .put("address", address)
            .put("via", "api");
        if (callerOrNull != null)
        {
            line.put("by", callerOrNull.name()).put("role", callerOrNull.role().word())
                .put("tokenId", callerOrNull.tokenId());
        }
        out.println(line);
    }
}
