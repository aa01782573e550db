package io.muster.console.world;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.command.MusterCommand;
import io.muster.operations.cluster.world.WorldCall;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Lifts mutes of an account. */
@Command(name = "unmute", header = "Lift the mutes of an account.", footer = "  ./muster account unmute ada")
final class UnmuteCommand implements MusterCommand
{
    @Mixin
    private WorldOptions options;

    @Mixin
    private ReasonOption reason;

    @Mixin
    private AccountArgument account;

    @Option(names = "--channel", paramLabel = "CHANNEL", description = "lift only the mute of this channel")
    private String channel;

    @Override
    public Integer call()
    {
        final ObjectNode unmute = reason.addTo(account.resolve(options));
        final JsonNode result =
            options.call(WorldCall.UNMUTE, channel == null ? unmute : unmute.put("channel", channel));
        final int lifted = result.path("lifted").asInt();
        options.printChange(result, lifted == 0 ? account + " had no such mute" :
            "Lifted " + lifted + (lifted == 1 ? " mute of " : " mutes of ") + account);

        return 0;
    }
}
