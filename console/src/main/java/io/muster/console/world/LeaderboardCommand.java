package io.muster.console.world;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.command.MusterCommand;
import io.muster.console.command.OptionRange;
import io.muster.node.error.ErrorCode;
import io.muster.operations.cluster.Cluster;
import io.muster.operations.cluster.world.WorldCall;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The commands that show and change leaderboards. */
@Command(
    name = "leaderboard",
    header = "Show and define leaderboards, write and strike scores, and close seasons.",
    description = "See docs/games/leaderboards.md.",
    subcommands = {
        LeaderboardCommand.ListBoards.class, LeaderboardCommand.ShowEntries.class, LeaderboardCommand.ListSeasons.class,
        LeaderboardCommand.PutBoard.class, LeaderboardCommand.WriteScore.class, LeaderboardCommand.StrikeScore.class,
        LeaderboardCommand.CloseSeason.class, LeaderboardCommand.DeleteBoard.class },
    exitCodeList = {
        "0:done",
        "2:there is no such leaderboard, season or entry, or an option is not valid",
        "4:refused, nothing was changed",
        "5:no world node or database replies" },
    footer = {
        "  ./muster leaderboard top arena",
        "  ./muster leaderboard put wins --operator sum --schedule weekly" })
public final class LeaderboardCommand implements MusterCommand
{
    @Spec
    private CommandSpec spec;

    @Override
    public Integer call()
    {
        spec.commandLine().usage(spec.commandLine().getErr());
        return CommandLine.ExitCode.USAGE;
    }

    /** Makes a change unless the operator declines, and prints its outcome. */
    private static int change(
        final WorldOptions options, final boolean isConfirmed, final WorldCall call, final ObjectNode arguments)
    {
        if (options.confirm(isConfirmed, "This change of " + arguments.path("board").asText() + " is final. Continue?"))
        {
            final JsonNode result = options.call(call, arguments);
            options.printChange(result, arguments.path("board").asText() + ": " + result.path("outcome").asText() +
                (result.has("schedule") ? " with " + definitionOf(result) : ""));
        }

        return 0;
    }

    private static String definitionOf(final JsonNode board)
    {
        return (board.path("schedule").asText().isEmpty() ? "no schedule" :
            "the schedule " + board.path("schedule") + " in " + board.path("zone").asText()) + " and " +
            (board.path("rewards").asText().isEmpty() ? "no rewards" : "the rewards " + board.path("rewards"));
    }

    @Command(name = "list", header = "List the leaderboards.",
        footer = "  ./muster leaderboard list")
    static final class ListBoards implements MusterCommand
    {
        @Mixin
        private WorldOptions options;

        @Override
        public Integer call()
        {
            options.print(options.call(WorldCall.LEADERBOARD_LIST, Cluster.arguments()), (page, out) ->
                WorldText.table(out, page.path("items"),
                    "name operator order season entries=total ends=@endsMs schedule zone rewards parked"));
            return 0;
        }
    }

    @Command(name = "top", header = "Show the entries of a season, the best first.",
        footer = "  ./muster leaderboard top arena --limit 10")
    static final class ShowEntries implements MusterCommand
    {
        @Mixin
        private WorldOptions options;

        @Parameters(index = "0", paramLabel = "BOARD", description = "name of the leaderboard")
        private String board;

        @Option(names = "--limit", paramLabel = "N", defaultValue = "20", description = "entries (default: 20)")
        @OptionRange(min = 1, max = 100)
        private int limit;

        @Option(names = "--season", paramLabel = "N",
            description = "a closed season")
        private Integer season;

        @Option(names = "--cursor", paramLabel = "CURSOR",
            description = "continue behind the previous page")
        private String cursor;

        @Option(names = "--around", paramLabel = "ID",
            description = "the id of an account, for its entry and its neighbours")
        private Long around;

        @Override
        public Integer call()
        {
            final ObjectNode query = Cluster.arguments().put("board", board).put("limit", limit)
                .put("season", season).put("cursor", cursor).put("around", around).removeNulls();
            options.print(options.call(WorldCall.LEADERBOARD_ENTRIES, query), (page, out) ->
            {
                WorldText.table(out, page.path("items"),
                    "rank name account=accountId value sub-value=subValue time=@timeMs instance=instanceId tick");
                out.println("Season " + page.path("season") + ", entries: " + page.path("total") +
                    (page.has("next") ? ". Continue with --cursor " + page.get("next").asText() : "."));
            });
            return 0;
        }
    }

    @Command(name = "seasons", header = "List the closed seasons.",
        footer = "  ./muster leaderboard seasons wins")
    static final class ListSeasons implements MusterCommand
    {
        @Mixin
        private WorldOptions options;

        @Parameters(index = "0", paramLabel = "BOARD", description = "name of the leaderboard")
        private String board;

        @Override
        public Integer call()
        {
            options.print(options.call(WorldCall.LEADERBOARD_SEASONS, Cluster.arguments().put("board", board)),
                (page, out) -> WorldText.section(
                    out, "Closed seasons", page.path("items"), "season starts=@startsMs ends=@endsMs entries=total"));
            return 0;
        }
    }

    @Command(name = "put", header = "Create a leaderboard, or change the given parts of its definition.",
        footer = "  ./muster leaderboard put wins --operator sum --schedule weekly")
    static final class PutBoard implements MusterCommand
    {
        @Mixin
        private WorldOptions options;

        @Parameters(index = "0", paramLabel = "BOARD", description = "name of the leaderboard")
        private String board;

        @Mixin
        private ReasonOption reason;

        @Option(names = "--operator", paramLabel = "WORD",
            description = "best (default), last or sum")
        private String operator;

        @Option(names = "--order", paramLabel = "WORD",
            description = "descending (default) or ascending")
        private String order;

        @Option(names = "--sub-order", paramLabel = "WORD",
            description = "the order of sub-values, as --order")
        private String subOrder;

        @Option(names = "--schedule", paramLabel = "CRON",
            description = "hourly, daily, weekly, monthly, five fields of cron, or none")
        private String schedule;

        @Option(names = "--zone", paramLabel = "ZONE",
            description = "such as Europe/Berlin (default: UTC)")
        private String zone;

        @Option(names = "--rewards", paramLabel = "TEXT",
            description = "such as '1:coins=100 2-10:coins=10', or none")
        private String rewards;

        @Override
        public Integer call()
        {
            return change(options, true, WorldCall.LEADERBOARD_PUT, reason.addTo(Cluster.arguments().put("board", board)
                .put("operator", operator).put("order", order).put("subOrder", subOrder).put("schedule", schedule)
                .put("zone", zone).put("rewards", rewards).removeNulls()));
        }
    }

    @Command(name = "score", header = "Write a score for an account.",
        footer = "  ./muster leaderboard score wins ada 3")
    static final class WriteScore implements MusterCommand
    {
        @Mixin
        private WorldOptions options;

        @Parameters(index = "0", paramLabel = "BOARD", description = "name of the leaderboard")
        private String board;

        @Mixin
        private ReasonOption reason;

        @Parameters(index = "1", paramLabel = "ACCOUNT", description = "id, name, e-mail address or external subject")
        private String account;

        @Parameters(index = "2", paramLabel = "VALUE", description = "a whole number")
        private long value;

        @Option(names = "--sub-value", paramLabel = "N",
            description = "decides between equal values")
        private int subValue;

        @Option(names = "--key", paramLabel = "KEY",
            description = "8 to 100 characters; a repetition with the same key changes nothing")
        private String key;

        @Override
        public Integer call()
        {
            if (key != null && !key.matches("[!-~]{8,100}"))
            {
                throw ErrorCode.OPTION_INVALID.exception("--key has 8 to 100 characters of ASCII, without spaces");
            }
            final ObjectNode score = reason.addTo(AccountArgument.resolve(options, account))
                .put("board", board).put("value", value).put("subValue", subValue);
            final JsonNode result =
                options.call(WorldCall.LEADERBOARD_SCORE, score, key == null ? WorldOptions.newKey() : key);
            options.printChange(result, board + ": " + result.path("outcome").asText());
            return 0;
        }
    }

    @Command(name = "strike", header = "Remove the entry of an account from the season that runs.",
        footer = "  ./muster leaderboard strike wins ada --reason cheat")
    static final class StrikeScore implements MusterCommand
    {
        @Mixin
        private WorldOptions options;

        @Parameters(index = "0", paramLabel = "BOARD", description = "name of the leaderboard")
        private String board;

        @Mixin
        private ReasonOption reason;

        @Parameters(index = "1", paramLabel = "ACCOUNT", description = "id, name, e-mail address or external subject")
        private String account;

        @Option(names = {"-y", "--yes"}, description = "do not ask")
        private boolean isConfirmed;

        @Override
        public Integer call()
        {
            return change(options, isConfirmed, WorldCall.LEADERBOARD_STRIKE,
                reason.addTo(AccountArgument.resolve(options, account).put("board", board)));
        }
    }

    @Command(name = "close", header = "Close the season now, and grant its rewards.",
        footer = "  ./muster leaderboard close wins --yes")
    static final class CloseSeason implements MusterCommand
    {
        @Mixin
        private WorldOptions options;

        @Parameters(index = "0", paramLabel = "BOARD", description = "name of the leaderboard")
        private String board;

        @Mixin
        private ReasonOption reason;

        @Option(names = {"-y", "--yes"}, description = "do not ask")
        private boolean isConfirmed;

        @Override
        public Integer call()
        {
            return change(options, isConfirmed, WorldCall.LEADERBOARD_CLOSE,
                reason.addTo(Cluster.arguments().put("board", board)));
        }
    }

    @Command(name = "delete", header = "Delete a leaderboard with all its seasons.",
        footer = "  ./muster leaderboard delete wins --yes")
    static final class DeleteBoard implements MusterCommand
    {
        @Mixin
        private WorldOptions options;

        @Parameters(index = "0", paramLabel = "BOARD", description = "name of the leaderboard")
        private String board;

        @Mixin
        private ReasonOption reason;

        @Option(names = {"-y", "--yes"}, description = "do not ask")
        private boolean isConfirmed;

        @Override
        public Integer call()
        {
            options.warn("If a game declares " + board + ", the next start of a game node creates it again, with " +
                "the declared rewards. Until then its scores are refused. To end only the rewards: " +
                "./muster leaderboard put " + board + " --rewards none");
            return change(options, isConfirmed, WorldCall.LEADERBOARD_DELETE,
                reason.addTo(Cluster.arguments().put("board", board)));
        }
    }
}
