package io.muster.console.remote;

import io.muster.console.cluster.ClusterOption;
import io.muster.console.command.MusterCommand;
import io.muster.console.command.OptionRange;
import io.muster.operations.cluster.RecordSearch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Queries a replica of the master for records. */
@Command(
    name = "find",
    header = "Find users, instances, nodes, or the records of any other table.",
    description = {
        "Any master can reply, the leader or a follower, with the records at one position of its log. Some fields:",
        "",
        "  users      id name node instance detached-ms, state: seatless offered accepted seated",
        "  instances  id type node seats-max seats-free created-ms, state: starting running;",
        "             with type=GAME also the attributes that the game declares, and tag=WORD",
        "  rooms      id code spectators, locked unlisted: yes no, phase: playing ending over",
        "  nodes      id load, kind: ${bundle:kinds.registered}, up: yes no",
        "",
        "If a table or field is unknown, the command lists the existing ones.",
        "",
        "A condition is field=value, field=10..20, or < <= > >= with a number. free and seats are short for" +
            " seats-free and seats-max. Quote names with spaces."
    },
    footer = {
        "  ./muster find users --where 'name=\"Ann B\"'",
        "  ./muster find instances --where 'state=running free>0' --order created-ms",
        "  ./muster find instances --where 'type=arena hall=small ends-tick=200..400 tag=fresh'",
        "  ./muster find nodes --json",
        "  ./muster find users --where 'node=1' --explain       print the query plan"
    })
public final class FindCommand implements MusterCommand
{
    private static final int LIMIT_MAX = 100_000;

    @Spec
    private CommandSpec spec;

    @Mixin
    private ClusterOption options;

    @Parameters(index = "0", paramLabel = "TABLE", description = "such as users, instances or nodes")
    private String table;

    @Option(
        names = "--where",
        paramLabel = "CONDITIONS",
        defaultValue = "",
        description = "conditions separated by spaces; all must match (default: none)")
    private String where;

    @Option(
        names = "--order",
        paramLabel = "FIELD",
        description = "numeric field to sort by, ascending (default: storage order)")
    private String order;

    @Option(
        names = "--limit",
        paramLabel = "N",
        defaultValue = "20",
        description = "maximum number of records")
    @OptionRange(min = 1, max = LIMIT_MAX)
    private int limit;

    @Option(
        names = "--master",
        paramLabel = "NUMBER",
        description = "query only this master (default: any, the leader last)")
    private Integer master;

    @Option(names = "--explain", description = "print the query plan instead of records")
    private boolean isExplained;

    @Option(names = "--json", description = "print JSON instead of a table")
    private boolean isJson;

    @Override
    public Integer call()
    {
        final RecordSearch search = new RecordSearch(table, where, order, limit, isExplained, true, master);
        options.refuseWithServer("--master");
        options.cluster().search(search).print(spec.commandLine().getOut(), isJson);
        return 0;
    }
}
