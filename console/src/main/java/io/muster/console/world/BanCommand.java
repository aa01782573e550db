package io.muster.console.world;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.command.DurationConverter;
import io.muster.console.command.MusterCommand;
import io.muster.operations.cluster.world.WorldCall;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.util.concurrent.TimeUnit;

/** Bans an account. */
@Command(
    name = "ban",
    header = "Log an account out, and refuse its logins.",
    footer = "  ./muster account ban ada --for 7d --reason cheating")
final class BanCommand implements MusterCommand
{
    @Mixin
    private WorldOptions options;

    @Mixin
    private AccountArgument account;

    @Option(names = "--reason", paramLabel = "TEXT", required = true,
        description = "shown to the player and recorded in the audit, at most 160 bytes")
    private String reason;

    @Option(names = "--for", paramLabel = "TIME", converter = DurationConverter.class,
        description = "such as 12h or 7d (default: without an end)")
    private Long durationNs;

    @Option(names = {"-y", "--yes"}, description = "do not ask for a confirmation")
    private boolean isConfirmed;

    @Override
    public Integer call()
    {
        final ObjectNode ban = account.resolve(options).put("reason", reason);
        if (durationNs != null)
        {
            ban.put("untilMs", System.currentTimeMillis() + TimeUnit.NANOSECONDS.toMillis(durationNs));
        }
        final String end = AccountText.banEnd(ban.path("untilMs").asLong());
        if (options.confirm(isConfirmed, "Ban " + account + " " + end + "?"))
        {
            options.printChange(options.call(WorldCall.BAN, ban), account + " is banned " + end);
        }
        return 0;
    }
}
