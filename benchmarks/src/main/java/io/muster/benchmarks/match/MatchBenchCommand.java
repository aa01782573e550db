package io.muster.benchmarks.match;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.command.JsonFileOption;
import io.muster.console.command.MusterCommand;
import io.muster.console.command.OptionRange;
import io.muster.console.report.Templates;
import io.muster.operations.progress.ProgressLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/** {@code muster bench match}: measures matchmaking. */
@Command(
    name = "match",
    header = "Measure matchmaking.",
    description = {
        "It measures a full pass over the waiting tickets and a steady stream of them, for 1v1 by rating and" +
            " for 5v5 with roles and latency. Two other methods run on the same tickets. Then one ticket at a time" +
            " goes through a real cluster."
    },
    footer = {
        "  ./muster bench match --json match.json",
        "  ./muster bench match --billion --plot billion.svg"
    })
public final class MatchBenchCommand implements MusterCommand
{
    private static final int SEARCH_ALL_MAX = 10_000;

    @Option(names = "--tickets", paramLabel = "N", defaultValue = "100000", description = "waiting tickets")
    @OptionRange(min = 1_000, max = 1_000_000)
    private int tickets;

    @Option(names = "--pings", paramLabel = "DIRECTORY",
        description = "latencies for 5v5 from the ping tables of Open Match")
    private Path pings;

    @Option(names = "--no-cluster", description = "leave out the measurement in a real cluster")
    private boolean isLocal;

    @Option(names = "--billion", description = "run 10,000 times as many tickets through changing ranges instead")
    private boolean isBillion;

    @Option(names = "--checkpoint", paramLabel = "FILE", defaultValue = "billion.checkpoint",
        description = "with --billion: an interrupted run continues from it (${DEFAULT-VALUE})")
    private Path checkpoint;

    @Option(names = "--plot", paramLabel = "FILE", description = "with --billion: write a plot as SVG")
    private Path plot;

    @Mixin
    private JsonFileOption json;

    private final ProgressLine progress = new ProgressLine();

    @Override
    public Optional<List<String>> ownJvm()
    {
        // Otherwise a full collection leaves some garbage in place, which would distort the bytes of a ticket.
        return Optional.of(List.of("-XX:+UseSerialGC", "-XX:MarkSweepAlwaysCompactCount=1", "-Xms1g", "-Xmx4g"));
    }

    @Override
    public Integer call()
    {
        JsonFileOption.requireWritable(plot);
        final ObjectNode result = isBillion ? billion() : measure();
        progress.clear();
        if (isBillion)
        {
            result.properties()
                .forEach((it) -> System.out.printf(Locale.ROOT, "%-12s %s%n", it.getKey(), it.getValue()));
        }
        else
        {
            print(result);
        }
        json.write(result);
        return result.path("lost").asLong() + result.path("twice").asLong() == 0 ? 0 : 1;
    }

    private ObjectNode billion()
    {
        final BillionRun run = new BillionRun(10_000L * tickets, checkpoint);
        while (run.runHour(progress))
        {
            // Each hour ends with a checkpoint.
        }
        if (plot != null)
        {
            Templates.write(plot, run.plot());
        }
        return run.result();
    }

    private ObjectNode measure()
    {
        final ObjectNode result = JsonNodeFactory.instance.objectNode();
        final TicketWorkload duels = new TicketWorkload("1v1", tickets, null);
        final PingTables tables = pings == null ? null : new PingTables(pings);
        if (tables != null)
        {
            tables.notes.forEach((note) -> System.err.println("note: " + note));
        }
        final TicketWorkload teams = new TicketWorkload("5v5", tickets, tables);
        final ObjectNode ofDuels = measure(duels);
        result.setAll(ofDuels);
        result.set("1v1", ofDuels);
        result.set("5v5", measure(teams));
        progress.begin("other methods");
        final PassBenchmark passes = new PassBenchmark(duels);
        for (final int size : IntStream.of(tickets, 10_000, 1_000, 500, 100).filter((it) -> it <= tickets).distinct()
            .toArray())
        {
            result.withArray("methods").insertObject(0).put("tickets", size).put("musterMs", passes.musterMs(size))
                .put("sortAndSweepMs", passes.sortAndSweepMs(size)).put("searchAllMs",
                size > SEARCH_ALL_MAX ? null : (Double)passes.searchAllMs(size));
        }
        progress.begin("ten times as many waiting tickets");
        new QueueBenchmark(duels).hold(10 * tickets, result.putObject("tenTimes"));
        if (!isLocal)
        {
            progress.begin("a real cluster");
            new SubmitBenchmark().run(result);
        }
        return result;
    }

    private ObjectNode measure(final TicketWorkload workload)
    {
        progress.begin(workload.name);
        final PassBenchmark passes = new PassBenchmark(workload);
        final ObjectNode result = JsonNodeFactory.instance.objectNode().put("passMs", passes.musterMs(tickets))
            .put("matchedInPass", passes.matched());
        new QueueBenchmark(workload).hold(tickets, result);
        new QueueBenchmark(workload).stream(result);
        return result;
    }

    private void print(final ObjectNode result)
    {
        System.out.printf(Locale.ROOT, "%-26s %12s %12s%n", "One thread", "1v1", "5v5");
        result.get("1v1").properties().forEach((it) -> System.out.printf(Locale.ROOT, "%-26s %12s %12s%n", it.getKey(),
            it.getValue(), result.get("5v5").get(it.getKey())));
        System.out.printf(Locale.ROOT, "%nA pass of 1v1 in ms%n%8s %10s %16s %22s%n", "tickets", "Muster",
            "sort and sweep", "each searches all");
        result.get("methods").forEach((row) -> System.out.printf(Locale.ROOT, "%8s %10s %16s %22s%n", row.get(
            "tickets"), row.get("musterMs"), row.get("sortAndSweepMs"), row.get("searchAllMs").asText("not run")));
        System.out.printf(Locale.ROOT, "%n%,d tickets waited in this process, with %s bytes each.%n",
            result.at("/tenTimes/ticketsWaiting").asLong(), result.at("/tenTimes/bytesPerTicket"));
        if (!isLocal)
        {
            System.out.printf(Locale.ROOT, "In a real cluster, from submit to queued: %s us (median), %s us (p99).%n" +
                "From the second player's ticket to its match, through the log: %s ms (median), %s ms (p99).%n",
                result.get("submitP50Us"), result.get("submitP99Us"), result.get("matchP50Ms"),
                result.get("matchP99Ms"));
        }
    }
}
