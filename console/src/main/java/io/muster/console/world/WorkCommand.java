package io.muster.console.world;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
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

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The commands that list, retry and cancel the work of services. */
@Command(
    name = "work",
    header = "See, retry and cancel timers, offers and failed work of services.",
    description = "Failed work runs again by itself after each release. See docs/games/services.md.",
    subcommands = {WorkCommand.ListWork.class, WorkCommand.RetryWork.class, WorkCommand.CancelWork.class},
    exitCodeList = {
        "0:done",
        "2:the account does not exist",
        "4:refused, or the work is absent or still waits",
        "5:no world node or master replies, so the result is not known"},
    footer = {"  ./muster work list", "  ./muster work cancel ada 1f3a5c7e9b2d40"})
public final class WorkCommand implements MusterCommand
{
    private static final String ACCOUNT = "id, name, e-mail address or external subject; 0 for jobs and shared owners";

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call()
    {
        spec.commandLine().usage(spec.commandLine().getErr());
        return CommandLine.ExitCode.USAGE;
    }

    private static ObjectNode resolve(final WorldOptions options, final String account)
    {
        return account == null ? Cluster.arguments() :
            account.matches("(id:)?0") ? Cluster.arguments().put("id", 0L) : AccountArgument.resolve(options, account);
    }

    private static JsonNode page(final WorldOptions options, final ObjectNode owner, final long after)
    {
        return options.call(
            owner.has("id") ? WorldCall.WORK : WorldCall.FAILED_WORK, owner.deepCopy().put("after", after));
    }

    @Command(name = "list", header = "List all work of an account, or the failed work of all accounts.",
        footer = {"  ./muster work list", "  ./muster work list ada"})
    static final class ListWork implements MusterCommand
    {
        @Mixin
        private WorldOptions options;

        @Parameters(arity = "0..1", paramLabel = "ACCOUNT", description = ACCOUNT)
        private String account;

        @Option(names = "--after", paramLabel = "N", description = "continue behind the previous page")
        @OptionRange(min = 0, max = Integer.MAX_VALUE)
        private Long after;

        @Override
        public Integer call()
        {
            options.print(page(options, resolve(options, account), after == null ? 0 : after), (page, out) ->
            {
                WorldText.table(out, page.path("items"), account == null ?
                    "account=accountId " + (page.findValue("owner") == null ? "" : "owner ") +
                    "id kind name since=@sinceMs code detail" :
                    "id kind name key other=otherId state due=@dueMs code value");
                if (page.findValuesAsText("code").contains("CALL_FAILED"))
                {
                    out.println("./muster crashes has the exceptions behind CALL_FAILED.");
                }
                if (page.path("items").isEmpty() || page.has("next"))
                {
                    out.println(page.has("next") ? "Continue with --after " + page.get("next").asText() :
                        account == null ? "No work has failed." : "The account has no work.");
                }
            });
            return 0;
        }
    }

    /** The work that a change names: one task, or all failed tasks of a name. */
    static final class Selection
    {
        @Parameters(index = "0", arity = "0..1", paramLabel = "ACCOUNT", description = ACCOUNT)
        private String account;

        @Parameters(index = "1", arity = "0..1", paramLabel = "ID", description = "from ./muster work list")
        private String id;

        @Option(names = "--name", paramLabel = "NAME",
            description = "instead of an ID: all failed work with this name, except returned work")
        private String name;

        @Mixin
        private ReasonOption reason;

        private List<ObjectNode> changes(final WorldOptions options)
        {
            if (id == null ? name == null : name != null || !id.matches("[0-9a-f]{1,16}"))
            {
                throw ErrorCode.OPTION_INVALID.exception("give an account and an ID of ./muster work list, or --name");
            }
            final ObjectNode owner = resolve(options, account);
            return id != null ? List.of(owner.put("work", id)) : Stream.iterate(page(options, owner, 0),
                Objects::nonNull, (last) -> last.has("next") ? page(options, owner, last.get("next").asLong()) : null)
                .flatMap((page) -> page.path("items").valueStream())
                .filter((it) -> it.path("name").asText().equals(name) && it.path("state").asText().equals("failed") &&
                !it.path("kind").asText().equals("returned"))
                .map((it) -> Cluster.arguments().put("id", it.get("accountId").asLong())
                .put("work", it.get("id").asText())).toList();
        }

        private int apply(final WorldOptions options, final WorldCall call, final List<ObjectNode> changes)
        {
            final ObjectNode result = Cluster.arguments();
            final ArrayNode items = result.putArray("items");
            changes.forEach((it) ->
                items.add(it.deepCopy().<ObjectNode>setAll((ObjectNode)options.call(call, reason.addTo(it)))));
            final List<String> outcomes = items.findValuesAsText("outcome");
            options.print(result, (same, out) ->
            {
                WorldText.table(out, items, "account=id id=work outcome operation");
                if (items.isEmpty())
                {
                    out.println("No failed work has this name.");
                }
                else if (outcomes.contains("waiting"))
                {
                    out.println("Work still waits. ./muster work list ACCOUNT has its cause and its next attempt.");
                }
            });
            return outcomes.contains("waiting") || id != null && outcomes.contains("absent") ?
                ErrorCode.ACCOUNT_CHANGE_REFUSED.exitStatus() : 0;
        }
    }

    @Command(name = "retry", header = "Try failed work again now. Returned work is applied to its sender.",
        footer = {"  ./muster work retry ada 1f3a5c7e9b2d40", "  ./muster work retry --name Ripe"})
    static final class RetryWork implements MusterCommand
    {
        @Mixin
        private WorldOptions options;

        @Mixin
        private Selection work;

        @Override
        public Integer call()
        {
            return work.apply(options, WorldCall.RETRY_WORK, work.changes(options));
        }
    }

    @Command(name = "cancel", header = "Drop a timer, a hook or a send for good, or refund an offer.",
        footer = {"  ./muster work cancel ada 1f3a5c7e9b2d40", "  ./muster work cancel --name LOGGED_IN --yes"})
    static final class CancelWork implements MusterCommand
    {
        @Mixin
        private WorldOptions options;

        @Mixin
        private Selection work;

        @Option(names = "--yes", description = "do not ask before a cancellation by --name")
        private boolean isConfirmed;

        @Override
        public Integer call()
        {
            final List<ObjectNode> changes = work.changes(options);
            return options.confirm(isConfirmed || work.id != null || changes.isEmpty(),
                "Drop " + changes.size() + " tasks for good?") ?
                work.apply(options, WorldCall.CANCEL_WORK, changes) : ErrorCode.ACCOUNT_CHANGE_REFUSED.exitStatus();
        }
    }
}
