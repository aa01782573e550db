package io.muster.console.world;

import io.muster.console.command.MusterCommand;
import io.muster.operations.cluster.world.WorldCall;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Sends the refused write of a parked owner again. */
@Command(
    name = "retry",
    header = "Send the refused write of a parked owner again, after its cause is corrected.",
    description = "After STORE_OLDER, this applies all waiting writes although the store has lost earlier ones. " +
        "The writes of an account that no longer exists are dropped.",
    footer = "  ./muster store retry 4711")
final class RetryCommand implements MusterCommand
{
    @Mixin
    private WorldOptions options;

    @Mixin
    private ReasonOption reason;

    @Mixin
    private OwnerArgument owner;

    @Override
    public Integer call()
    {
        options.printChange(options.call(WorldCall.RETRY, reason.addTo(owner.arguments())),
            "The write is sent again, after STORE_OLDER without that check. ./muster store parked lists a new refusal");
        return 0;
    }
}
