package io.muster.console.release;

import com.fasterxml.jackson.databind.node.ObjectNode;
import picocli.CommandLine.Option;

/** The option with which a deployment or a rollback goes on despite its findings. */
final class ForceOption
{
    @Option(names = "--force", description = "go on although the change loses data or breaks clients")
    private boolean isForced;

    ObjectNode addTo(final ObjectNode change)
    {
        return isForced ? change.put("force", true) : change;
    }
}
