package io.muster.console.replay;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.master.recording.CorruptionException;
import io.muster.master.recording.ReplicaFiles;
import io.muster.master.recording.ValidSnapshots.SnapshotPair;
import io.muster.node.disk.DurableFiles;
import io.muster.node.error.ErrorCode;
import io.muster.replay.log.LogDirectory;
import io.muster.replay.log.LogEntryKind;
import io.muster.replay.log.LogReader;
import io.muster.replay.stat.LogStatistics;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;

import static io.muster.node.text.PlainJson.JSON;

/** The command {@code log stat}. */
@Command(
    name = "stat",
    header = "Summarize the log of a replica: terms, leaders, messages, rates, gaps, snapshots.",
    footer = {
        "  ./muster log stat data/master-0",
        "  ./muster log stat data/master-0 --plot rates.svg --json stat.json"
    })
public final class StatCommand implements Callable<Integer>
{
    private static final int SILENCES_SHOWN = 10;

    @Spec
    private CommandSpec spec;

    @Parameters(index = "0", paramLabel = "DIR", description = "directory of a replica")
    private Path dir;

    @Option(names = "--plot", paramLabel = "FILE", description = "write a plot of the commands per second, as SVG")
    private Path plot;

    @Option(names = "--json", paramLabel = "FILE", description = "write the numbers to a file as well")
    private Path json;

    @Option(names = "--salvage", description = "summarize the log up to the first corrupt entry")
    private boolean isSalvage;

    @Override
    public Integer call()
    {
        LogDirectory.rejectInside(dir, plot);
        LogDirectory.rejectInside(dir, json);
        final ReplicaFiles files = LogDirectory.open(dir);
        final LogReader reader = new LogReader(files);
        if (isSalvage)
        {
            reader.salvage();
        }
        final LogStatistics statistics = new LogStatistics();
        statistics.read(reader);
        print(spec.commandLine().getOut(), files, statistics);
        if (plot != null)
        {
            write(plot, RatePlot.draw("The log of " + dir, statistics, files.snapshots()));
        }
        if (json != null)
        {
            write(json, object(files, statistics).toPrettyString() + "\n");
        }
        if (reader.tornWrite() != null)
        {
            spec.commandLine().getErr().println(reader.tornWrite());
        }
        if (reader.corruption() != null)
        {
            throw ErrorCode.LOG_CORRUPT.exception(reader.corruption());
        }
        return 0;
    }

    private static void print(final PrintWriter out, final ReplicaFiles files, final LogStatistics of)
    {
        out.printf(Locale.ROOT, "%s: positions %,d to %,d%s%n", files.dir(), files.log().startPosition(),
            files.log().stopPosition(), files.isStoppedCleanly() ? "" : "; the replica was killed or is still running");
        if (of.entries() == 0)
        {
            out.println("the log is empty");
            return;
        }
        final double seconds = Math.max(0.001, (of.lastMs() - of.firstMs()) / 1_000.0);
        out.printf(Locale.ROOT, "%s to %s (UTC), %s%n", Instant.ofEpochMilli(of.firstMs()),
            Instant.ofEpochMilli(of.lastMs()), Duration.ofMillis(of.lastMs() - of.firstMs()));
        out.printf(Locale.ROOT, "%,d entries, %,d commands: %,.1f per second, at most %,.1f in an interval%n%n",
            of.entries(), of.commands(), of.commands() / seconds, of.rates().maxPerSecond());
        out.println("term  leader  from position  start (UTC)               entries     commands");
        of.terms().forEach((term) -> out.printf(Locale.ROOT, "%4d  %6d  %,13d  %-25s  %,11d  %,11d%n", term.termId(),
            term.leaderId(), term.position(), Instant.ofEpochMilli(term.timeMs()), term.entries(), term.commands()));
        out.println();
        of.commandsByName().entrySet().stream().sorted(Map.Entry.<String, Long>comparingByValue().reversed())
            .forEach((it) -> out.printf(Locale.ROOT, "%-28s %,12d%n", it.getKey(), it.getValue()));
        out.printf(Locale.ROOT, "%-28s %,12d%n%-28s %,12d%n", "heartbeats", of.heartbeats(), "ticks",
            of.count(LogEntryKind.TICK));
        out.printf(Locale.ROOT, "%-28s %,12d%n%-28s %,12d%n", "sessions opened", of.count(LogEntryKind.SESSION_OPEN),
            "sessions closed", of.count(LogEntryKind.SESSION_CLOSE));
        out.printf(Locale.ROOT, "%-28s %,12d%n%-28s %,12d%n", "malformed batches", of.malformed(),
            "steps back of the clock", of.clockStepsBack());
        printSnapshots(out, files);
        printSilences(out, of.gaps());
        out.flush();
    }

    private static void printSnapshots(final PrintWriter out, final ReplicaFiles files)
    {
        out.printf(Locale.ROOT, "%nsnapshots: %s%n", files.snapshots().isEmpty() ? "none" : "");
        files.snapshots().forEach((taken) -> out.printf(Locale.ROOT,
            "  position %,d, term %d, recordings %d and %d, digest %s%n", taken.position(),
            taken.consensusModule().leadershipTermId(), taken.consensusModule().recordingId(),
                taken.service().recordingId(),
            digest(files, taken)));
    }

    private static String digest(final ReplicaFiles files, final SnapshotPair taken)
    {
        try
        {
            return Long.toHexString(files.digestOf(taken));
        }
        catch (final CorruptionException ex)
        {
            return "unknown: " + ex.getMessage();
        }
    }

    private static void printSilences(final PrintWriter out, final List<LogStatistics.RecordingGap> silences)
    {
        out.printf(Locale.ROOT,
            "gaps of more than half a second: %s%n", silences.isEmpty() ? "none" : silences.size());
        silences.stream().sorted((a, b) -> Long.compare(b.lengthMs(), a.lengthMs())).limit(SILENCES_SHOWN)
            .forEach((it) -> out.printf(Locale.ROOT, "  %,d ms from %s, up to position %,d%n", it.lengthMs(),
                Instant.ofEpochMilli(it.timeMs()), it.position()));
    }

    private static ObjectNode object(final ReplicaFiles files, final LogStatistics of)
    {
        final ObjectNode root = JSON.createObjectNode()
            .put("startPosition", files.log().startPosition())
            .put("stopPosition", files.log().stopPosition())
            .put("stoppedCleanly", files.isStoppedCleanly())
            .put("firstMs", of.firstMs())
            .put("lastMs", of.lastMs())
            .put("entries", of.entries())
            .put("commands", of.commands())
            .put("heartbeats", of.heartbeats())
            .put("ticks", of.count(LogEntryKind.TICK))
            .put("malformed", of.malformed());
        final ObjectNode byName = root.putObject("commandsByName");
        of.commandsByName().forEach(byName::put);
        final ArrayNode terms = root.putArray("terms");
        of.terms().forEach((term) -> terms.addObject().put("term", term.termId()).put("leader", term.leaderId())
            .put("position", term.position()).put("timeMs", term.timeMs()).put("entries", term.entries())
            .put("commands", term.commands()));
        final ArrayNode snapshots = root.putArray("snapshots");
        files.snapshots().forEach((taken) -> snapshots.addObject().put("position", taken.position())
            .put("term", taken.consensusModule().leadershipTermId()).put("digest", digest(files, taken)));
        final ArrayNode gaps = root.putArray("gaps");
        of.gaps().forEach((it) -> gaps.addObject().put("position", it.position())
            .put("fromMs", it.timeMs()).put("lengthMs", it.lengthMs()));
        return root;
    }

    private static void write(final Path file, final String text)
    {
        try
        {
            DurableFiles.write(file, text);
        }
        catch (final IOException ex)
        {
            throw ErrorCode.FILE_UNWRITABLE.exception("cannot write " + file + ": " + ex);
        }
    }
}
