package io.muster.console.world;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.command.MusterCommand;
import io.muster.operations.cluster.world.WorldCall;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Deletes the text of a chat message. */
@Command(
    name = "remove",
    header = "Delete the text of a message, for its readers and in the history.",
    footer = "  ./muster chat remove lobby 42 --reason insult")
final class RemoveMessageCommand implements MusterCommand
{
    @Mixin
    private WorldOptions options;
    @Mixin
    private ReasonOption reason;
    @Parameters(index = "0", paramLabel = "CHANNEL", description = "such as lobby, guild:7 or inbox:4711")
    private String channel;
    @Parameters(index = "1", paramLabel = "NUMBER", description = "of the message, as the history shows it")
    private long number;
    @Option(names = {"-y", "--yes"}, description = "do not ask for a confirmation")
    private boolean isConfirmed;

    @Override
    public Integer call()
    {
        final ObjectNode removal = JsonNodeFactory.instance.objectNode().put("channel", channel).put("number", number);
        if (options.confirm(isConfirmed, "Delete the text of message " + number + " of " + channel + "?"))
        {
            options.printChange(options.call(WorldCall.CHAT_REMOVE, reason.addTo(removal)),
                "Message " + number + " of " + channel + " is removed");
        }
        return 0;
    }
}
