package io.muster.console.world;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.command.MusterCommand;
import io.muster.console.operate.Confirmation;
import io.muster.operations.cluster.world.WorldCall;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Drops the refused write of a parked owner. */
@Command(
    name = "skip",
    header = "Drop the refused write of a parked owner, so that its later writes continue.",
    description = "The player loses what that write contains. After STORE_OLDER, all waiting writes are dropped.",
    footer = "  ./muster store skip 4711 --confirm 4711 --reason \"ticket 815\"")
final class SkipCommand implements MusterCommand
{
    @Mixin
    private WorldOptions options;

    @Mixin
    private ReasonOption reason;

    @Mixin
    private OwnerArgument owner;

    @Option(names = "--confirm", paramLabel = "OWNER",
        description = "the id of the owner, instead of typing it")
    private String confirmation;

    @Override
    public Integer call()
    {
        final ObjectNode arguments = reason.addTo(owner.arguments());
        Confirmation.requireName(arguments.path("id").asText(), confirmation,
            "all that `store parked` shows for this owner is lost for good");
        options.printChange(options.call(WorldCall.SKIP, arguments), "What was refused is dropped, and play continues");
        return 0;
    }
}
