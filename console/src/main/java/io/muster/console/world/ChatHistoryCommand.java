package io.muster.console.world;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.command.MusterCommand;
import io.muster.console.command.OptionRange;
import io.muster.operations.cluster.world.WorldCall;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.PrintWriter;

/** Lists a page of a channel. */
@Command(
    name = "history",
    header = "List the messages of a channel, newest first.",
    footer = "  ./muster chat history lobby --limit 100")
final class ChatHistoryCommand implements MusterCommand
{
    @Mixin
    private WorldOptions options;
    @Parameters(paramLabel = "CHANNEL", description = "such as lobby, guild:7 or inbox:4711")
    private String channel;
    @Option(names = "--limit", paramLabel = "N", defaultValue = "20",
        description = "maximum number of messages (default: ${DEFAULT-VALUE})")
    @OptionRange(min = 1, max = 256)
    private int limit;
    @Option(names = "--after", paramLabel = "NUMBER",
        description = "continue with the messages that are older than this one")
    private Long after;

    @Override
    public Integer call()
    {
        final ObjectNode page = JsonNodeFactory.instance.objectNode().put("channel", channel).put("limit", limit);
        options.print(options.call(WorldCall.CHAT_HISTORY, after == null ? page : page.put("after", after)),
            ChatHistoryCommand::print);
        return 0;
    }

    private static void print(final JsonNode page, final PrintWriter out)
    {
        if (page.path("items").isEmpty())
        {
            out.println("No messages.");
        }
        WorldText.table(
            out, page.path("items"), "number time=@timeMs account=accountId user=userId removed=isRemoved text");
        if (page.hasNonNull("next"))
        {
            out.println("Older messages: --after " + page.path("next").asText());
        }
    }
}
