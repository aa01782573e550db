package io.muster.console.world;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.command.DurationConverter;
import io.muster.console.command.MusterCommand;
import io.muster.operations.cluster.world.WorldCall;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.util.concurrent.TimeUnit;

/** Mutes an account. */
@Command(
    name = "mute",
    header = "Refuse the chat messages of an account, everywhere or in one channel.",
    description = "A second mute in the same place replaces the first. ./muster find mutes lists all mutes.",
    footer = {
        "  ./muster account mute ada --for 1h --reason insults",
        "  ./muster account mute ada --channel named:trade --reason advertising"
    })
final class MuteCommand implements MusterCommand
{
    @Mixin
    private WorldOptions options;

    @Mixin
    private AccountArgument account;

    @Option(names = "--reason", paramLabel = "TEXT", required = true,
        description = "shown to the player and recorded in the audit, at most 160 bytes")
    private String reason;

    @Option(names = "--for", paramLabel = "TIME", converter = DurationConverter.class,
        description = "such as 10m or 7d (default: without an end)")
    private Long durationNs;

    @Option(names = "--channel", paramLabel = "CHANNEL",
        description = "such as named:lobby or guild:7 (default: all channels and private messages)")
    private String channel;

    @Override
    public Integer call()
    {
        final ObjectNode mute = account.resolve(options).put("reason", reason);
        if (durationNs != null)
        {
            mute.put("untilMs", System.currentTimeMillis() + TimeUnit.NANOSECONDS.toMillis(durationNs));
        }
        options.printChange(options.call(WorldCall.MUTE, channel == null ? mute : mute.put("channel", channel)),
            account + " is muted " + (channel == null ? "" : "in " + channel + " ") +
            AccountText.banEnd(mute.path("untilMs").asLong()));

        return 0;
    }
}
