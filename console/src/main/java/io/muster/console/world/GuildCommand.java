package io.muster.console.world;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.command.MusterCommand;
import io.muster.operations.cluster.Cluster;
import io.muster.operations.cluster.world.WorldCall;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.PrintWriter;

/** The commands that find, show and change guilds. */
@Command(
    name = "guild",
    header = "Find guilds, see their members and audit trails, and overrule their leaders.",
    description = "Each change is recorded; ./muster audit lists them. See docs/clients/social.md.",
    subcommands = {
        GuildCommand.FindGuilds.class, GuildCommand.ShowGuild.class, GuildCommand.ListGuildAudit.class,
        GuildCommand.RenameGuild.class, GuildCommand.ClearTexts.class,
        GuildCommand.ListDocuments.class, GuildCommand.RemoveDocument.class,
        GuildCommand.KickMember.class, GuildCommand.SetLeader.class, GuildCommand.DisbandGuild.class
    },
    exitCodeList = {
        "0:done",
        "2:there is no such guild or member, or no terminal to ask for a confirmation",
        "4:refused, nothing was changed",
        "5:no world node or master replies, so the result is not known"
    },
    footer = {"  ./muster guild find night", "  ./muster guild show 1798357000123"})
public final class GuildCommand implements MusterCommand
{
    @Spec
    private CommandSpec spec;

    @Override
    public Integer call()
    {
        spec.commandLine().usage(spec.commandLine().getErr());
        return CommandLine.ExitCode.USAGE;
    }

    private static void printPage(final JsonNode page, final PrintWriter out, final String columns)
    {
        WorldText.table(out, page.path("items"), columns);
        if (page.has("next"))
        {
            out.println("More: --after " + page.path("next").asText());
        }
        else if (page.path("items").isEmpty())
        {
            out.println("None.");
        }
    }

    /** The guild that a command names. */
    static final class GuildArgument
    {
        @Parameters(index = "0", paramLabel = "GUILD", description = "the id of the guild")
        private long id;

        ObjectNode arguments()
        {
            return Cluster.arguments().put("id", id);
        }
    }

    @Command(name = "find", header = "List the guilds whose names begin with a text.",
        footer = "  ./muster guild find night")
    static final class FindGuilds implements MusterCommand
    {
        @Mixin
        private WorldOptions options;

        @Parameters(paramLabel = "TEXT", defaultValue = "", description = "in any case (default: all guilds)")
        private String prefix;

        @Option(names = "--after", paramLabel = "CURSOR", description = "continue after the previous page")
        private String after;

        @Override
        public Integer call()
        {
            final ObjectNode search = prefix.isEmpty() ? Cluster.arguments() : Cluster.arguments().put("name", prefix);
            options.print(options.call(WorldCall.GUILDS, after == null ? search : search.put("cursor", after)),
                (page, out) -> printPage(page, out, "id name members=memberCount leader=leaderId admission"));
            return 0;
        }
    }

    @Command(name = "show", header = "Show a guild with its ranks, members and assets.",
        footer = "  ./muster guild show 1798357000123")
    static final class ShowGuild implements MusterCommand
    {
        @Mixin
        private WorldOptions options;

        @Mixin
        private GuildArgument guild;

        @Override
        public Integer call()
        {
            options.print(options.call(WorldCall.GUILD, guild.arguments()), (reply, out) ->
            {
                WorldText.table(out, JsonNodeFactory.instance.arrayNode().add(reply),
                    "id name admission created=@createdMs description");
                WorldText.section(out, "Ranks", reply.path("ranks"), "rank name permissions");
                WorldText.section(out, "Members", reply.path("members"),
                    "account=accountId name rank joined=@joinedMs");
                if (reply.has("balances"))
                {
                    WorldText.section(out, "Assets", reply.path("balances"), "asset amount");
                }
                reply.optional("storeProblem").ifPresent((it) -> out.println("\nIncomplete: " + it.asText()));
            });
            return 0;
        }
    }

    @Command(name = "audit", header = "List the changes of a guild, newest first.",
        footer = "  ./muster guild audit 1798357000123")
    static final class ListGuildAudit implements MusterCommand
    {
        @Mixin
        private WorldOptions options;

        @Mixin
        private GuildArgument guild;

        @Option(names = "--after", paramLabel = "ENTRY", description = "continue with the entries older than this one")
        private Long after;

        @Override
        public Integer call()
        {
            final ObjectNode range = after == null ? guild.arguments() : guild.arguments().put("after", after);
            options.print(options.call(WorldCall.GUILD_AUDIT, range), (page, out) ->
                printPage(page, out, "entry time=@timeMs action actor=actorId account=accountId rank amount text"));
            return 0;
        }
    }

    @Command(name = "rename", header = "Give a guild another name.",
        footer = "  ./muster guild rename 1798357000123 Larks --reason \"offensive name\"")
    static final class RenameGuild implements MusterCommand
    {
        @Mixin
        private WorldOptions options;

        @Mixin
        private GuildArgument guild;

        @Mixin
        private ReasonOption reason;

        @Parameters(index = "1", paramLabel = "NAME", description = "the new name, by the rules for names of players")
        private String name;

        @Override
        public Integer call()
        {
            final ObjectNode change = reason.addTo(guild.arguments().put("name", name));
            options.printChange(options.call(WorldCall.GUILD_RENAME, change), "Guild " + guild.id + " is renamed");

            return 0;
        }
    }

    @Command(name = "clear-texts", header = "Empty the description of a guild, and reset the names of its ranks.",
        footer = "  ./muster guild clear-texts 1798357000123")
    static final class ClearTexts implements MusterCommand
    {
        @Mixin
        private WorldOptions options;

        @Mixin
        private GuildArgument guild;

        @Mixin
        private ReasonOption reason;

        @Override
        public Integer call()
        {
            options.printChange(options.call(WorldCall.GUILD_CLEAR, reason.addTo(guild.arguments())),
                "The texts of guild " + guild.id + " are cleared");

            return 0;
        }
    }

    @Command(name = "documents", header = "List the documents of a guild. With --json each is shown whole.",
        footer = "  ./muster guild documents 1798357000123")
    static final class ListDocuments implements MusterCommand
    {
        @Mixin
        private WorldOptions options;

        @Mixin
        private GuildArgument guild;

        @Override
        public Integer call()
        {
            options.print(options.call(WorldCall.GUILD_DOCUMENTS, guild.arguments()), AccountText::documents);
            return 0;
        }
    }

    @Command(name = "remove-document", header = "Remove a document of a guild.",
        footer = "  ./muster guild remove-document 1798357000123 motto --reason insults")
    static final class RemoveDocument implements MusterCommand
    {
        @Mixin
        private WorldOptions options;

        @Mixin
        private GuildArgument guild;

        @Mixin
        private ReasonOption reason;

        @Parameters(index = "1", paramLabel = "NAME", description = "from ./muster guild documents")
        private String name;

        @Override
        public Integer call()
        {
            final ObjectNode change = reason.addTo(guild.arguments().put("name", name));
            options.printChange(options.call(WorldCall.GUILD_REMOVE_DOCUMENT, change), "The document is removed");
            return 0;
        }
    }

    @Command(name = "kick", header = "Remove a member from a guild. A leader gets a successor.",
        footer = "  ./muster guild kick 1798357000123 42")
    static final class KickMember implements MusterCommand
    {
        @Mixin
        private WorldOptions options;

        @Mixin
        private GuildArgument guild;

        @Parameters(index = "1", paramLabel = "ACCOUNT", description = "the id of the member's account")
        private long accountId;

        @Mixin
        private ReasonOption reason;

        @Override
        public Integer call()
        {
            final ObjectNode change = reason.addTo(guild.arguments().put("accountId", accountId));
            options.printChange(options.call(WorldCall.EXPEL, change), "Account " + accountId + " is removed");
            return 0;
        }
    }

    @Command(name = "set-leader", header = "Make a member the leader of its guild.",
        footer = "  ./muster guild set-leader 1798357000123 42")
    static final class SetLeader implements MusterCommand
    {
        @Mixin
        private WorldOptions options;

        @Mixin
        private GuildArgument guild;

        @Parameters(index = "1", paramLabel = "ACCOUNT", description = "the id of the member's account")
        private long accountId;

        @Mixin
        private ReasonOption reason;

        @Override
        public Integer call()
        {
            final ObjectNode change = reason.addTo(guild.arguments().put("accountId", accountId));
            options.printChange(options.call(WorldCall.APPOINT, change), "Account " + accountId + " leads");
            return 0;
        }
    }

    @Command(name = "disband", header = "End a guild. Its assets go to its leader.",
        footer = "  ./muster guild disband 1798357000123 --reason \"offensive name\"")
    static final class DisbandGuild implements MusterCommand
    {
        @Mixin
        private WorldOptions options;

        @Mixin
        private GuildArgument guild;

        @Mixin
        private ReasonOption reason;

        @Option(names = {"-y", "--yes"}, description = "do not ask for a confirmation")
        private boolean isConfirmed;

        @Override
        public Integer call()
        {
            if (options.confirm(isConfirmed, "Disband guild " + guild.id + "? This cannot be undone."))
            {
                options.printChange(options.call(WorldCall.DISBAND, reason.addTo(guild.arguments())),
                    "Guild " + guild.id + " is disbanded");
            }
            return 0;
        }
    }
}
