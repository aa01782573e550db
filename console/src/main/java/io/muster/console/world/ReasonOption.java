package io.muster.console.world;

import com.fasterxml.jackson.databind.node.ObjectNode;
import picocli.CommandLine.Option;

/** The reason for a change, which the audit shows. */
public final class ReasonOption
{
    @Option(names = "--reason", paramLabel = "TEXT", defaultValue = "",
        description = "recorded in the audit, at most 160 bytes; put no personal data into it")
    private String reason;

    public ObjectNode addTo(final ObjectNode arguments)
    {
        return reason.isEmpty() ? arguments : arguments.put("reason", reason);
    }
}
