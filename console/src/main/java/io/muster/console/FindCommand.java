package io.muster.console;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.muster.console.command.JsonFileOption;
import io.muster.console.command.MusterCommand;
import io.muster.console.command.OptionRange;
import io.muster.console.find.RecordFinder;
import io.muster.console.find.RecordQuery;
import io.muster.console.find.Replicas;
import io.muster.console.local.BackgroundCluster;
import io.muster.console.local.LocalCluster;
import io.muster.console.local.LocalNode;
import io.muster.console.local.ProcessKind;
import io.muster.console.remote.RecordPage;
import io.muster.console.remote.RecordReader;
import io.muster.console.remote.ServerOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.PrintWriter;
import java.util.List;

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
    private ServerOption server;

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
        final RecordQuery query = new RecordQuery(table, where, order, isExplained);
        if (server.isRemote())
        {
            return findRemote();
        }
        final LocalCluster cluster = BackgroundCluster.find(server.data());
        final Replicas replicas = new Replicas(cluster, replicas(cluster));
        final RecordFinder finder = new RecordFinder(replicas);
        finder.find(query, limit);

        final PrintWriter out = spec.commandLine().getOut();
        if (isExplained)
        {
            out.println(isJson ? explanation(finder, replicas.respondingReplica()) : finder.explanation());
        }
        else
        {
            new RecordPage(finder.rows(), finder.hasMore(), finder.position(), replicas.respondingReplica().name())
                .print(out, isJson);
        }
        return 0;
    }

    private int findRemote()
    {
        if (isExplained || master != null)
        {
            throw new ParameterException(spec.commandLine(), "--server supports neither --explain nor --master");
        }
        new RecordReader(server).read(table, table, where, order, limit).print(spec.commandLine().getOut(), isJson);
        return 0;
    }

    /**
     * Returns the replicas to query. Followers come first: they have the same records and less load than the leader.
     */
    private List<LocalNode> replicas(final LocalCluster cluster)
    {
        final List<LocalNode> masters = cluster.nodes(ProcessKind.MASTER);
        if (master != null)
        {
            return masters.stream().filter((node) -> node.spec().number() == master).findFirst().map(List::of)
                .orElseThrow(() -> new ParameterException(spec.commandLine(), "there is no master " + master));
        }
        final LocalNode leader = cluster.leader().orElse(null);
        return masters.stream().filter(LocalNode::isAlive)
            .sorted((a, b) -> Boolean.compare(a.equals(leader), b.equals(leader))).toList();
    }

    private static String explanation(final RecordFinder finder, final LocalNode respondingReplica)
    {
        return JsonFileOption.pretty(new ObjectMapper().createObjectNode()
            .put("position", finder.position())
            .put("answeredBy", respondingReplica.name())
            .put("explanation", finder.explanation()));
    }
}
