package io.muster.console.replay;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.command.JsonFileOption;
import io.muster.console.command.MusterCommand;
import io.muster.console.command.OptionRange;
import io.muster.console.command.WarmUp;
import io.muster.master.recording.ReplicaFiles;
import io.muster.node.error.ErrorCode;
import io.muster.operations.progress.ProgressLine;
import io.muster.replay.bench.LogGenerator;
import io.muster.replay.bench.Workload;
import io.muster.replay.dump.LogDump;
import io.muster.replay.log.LogDirectory;
import io.muster.replay.log.LogReader;
import io.muster.replay.state.ReplayedMaster;
import io.muster.replay.verify.TermHashes;
import org.agrona.IoUtil;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;

import static io.muster.node.text.PlainJson.JSON;

/** Measures how fast a log is dumped, checked, replayed and searched. */
@Command(
    name = "replay",
    header = "Measure how fast a log is dumped, checked and replayed, and how long reaching any position takes.",
    description = {
        "Generates the log of a replica: two nodes and 10,000 players who create, join and leave instances," +
            " recorded by a real archive with checksums. One thread repeats each step until its rate changes by at" +
            " most 5 %%, or the time for the warm-up has passed. The last pass counts."
    },
    footer = {
        "  ./muster bench replay",
        "  ./muster bench replay --commands 100000000 --warm-up 600   needs about 5 GB of disk"
    })
public final class ReplayBenchmark implements MusterCommand
{
    private static final long COMMANDS_MIN = 100_000;
    private static final long COMMANDS_MAX = 1_000_000_000;
    private static final long COMMANDS_PER_SEEK_SECOND = 10_000_000;
    private static final double REPLAYED_MIN = 2_000_000;
    private static final int SEEKS = 12;
    /** A pass over a longer log takes so long that one is enough to compile everything. */
    private static final long LONG_LOG_COMMANDS = 20_000_000;
    private static final long SEED = 42;
    private static final double NS_PER_S = 1e9;

    @Spec
    private CommandSpec spec;

    @Option(
        names = "--commands",
        paramLabel = "N",
        defaultValue = "10000000",
        description = "commands in the log")
    @OptionRange(min = COMMANDS_MIN, max = COMMANDS_MAX)
    private long requestedCommands;

    @Option(
        names = "--warm-up",
        paramLabel = "S",
        defaultValue = "60",
        description = "maximum time until the rate of a step is steady")
    @OptionRange(min = 0, max = 3_600, unit = "s")
    private int warmUpSecondsMax;

    @Mixin
    private JsonFileOption json;

    private WarmUp warmUp;
    private ProgressLine progress;
    private ReplicaFiles files;
    private long commands;
    private double madePerSecond;
    private double dumpedPerSecond;
    private double verifiedPerSecond;
    private double replayedPerSecond;
    private double seekMs;
    private long heapBytes;

    @Override
    public Optional<List<String>> ownJvm()
    {
        return Optional.of(List.of());
    }

    @Override
    public Integer call()
    {
        progress = new ProgressLine(spec.commandLine().getOut());
        warmUp = new WarmUp(requestedCommands > LONG_LOG_COMMANDS ? 1 : 2, warmUpSecondsMax);
        final Path dir = temporary();
        try
        {
            measure(dir);
        }
        finally
        {
            IoUtil.delete(dir.toFile(), true);
        }
        progress.clear();
        print(spec.commandLine().getOut());
        json.write(result());
        return 0;
    }

    private static Path temporary()
    {
        try
        {
            final Path dir = Files.createTempDirectory("muster-bench-replay");
            Runtime.getRuntime().addShutdownHook(
                new Thread(() -> IoUtil.delete(dir.toFile(), true), "remove-log"));
            return dir;
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    private void measure(final Path dir)
    {
        final long beganNs = System.nanoTime();
        try (LogGenerator maker = new LogGenerator(dir, 32 << 20))
        {
            commands = maker.make(requestedCommands, progress) + maker.operatorCommands();
        }
        madePerSecond = perSecond(beganNs);
        files = LogDirectory.open(dir);
        verifiedPerSecond = warmUp.run(this::verify);
        dumpedPerSecond = warmUp.run(this::dump);
        replayedPerSecond = warmUp.run(this::replay);
        seek();
    }

    private double perSecond(final long beganNs)
    {
        return commands * NS_PER_S / (System.nanoTime() - beganNs);
    }

    private double verify()
    {
        progress.update("checking frames", 0, commands);
        final long beganNs = System.nanoTime();
        TermHashes.of(files, 0, files.log().stopPosition());
        return perSecond(beganNs);
    }

    private double dump()
    {
        final long beganNs = System.nanoTime();
        final long dumped = LogDump.dumpAll(
            new LogReader(files), Writer.nullWriter(), (count) -> progress.update("dumping", count, commands));
        final double dumpedEachSecond = perSecond(beganNs);
        if (dumped != commands)
        {
            throw ErrorCode.RESULTS_DIFFER.exception("dumped " + dumped + " commands of " + commands);
        }
        return dumpedEachSecond;
    }

    private ReplayedMaster newMaster()
    {
        return new ReplayedMaster(files, UnaryOperator.identity()).withCheckpoints().onProgress(
            (position) -> progress.update("replaying, bytes of the log", position, files.log().stopPosition()));
    }

    private double replay()
    {
        try (ReplayedMaster master = newMaster())
        {
            final long beganNs = System.nanoTime();
            replay(master);
            return perSecond(beganNs);
        }
    }

    private static void replay(final ReplayedMaster master)
    {
        boolean hasNext = true;
        while (hasNext)
        {
            hasNext = master.step();
        }
    }

    /** The first pass writes the checkpoints that the seeks are then measured with. */
    private void seek()
    {
        try (ReplayedMaster master = newMaster())
        {
            replay(master);
            final long digest = master.engine().digest();
            seek(master);
            master.seek(files.log().stopPosition());
            if (master.engine().digest() != digest)
            {
                throw ErrorCode.RESULTS_DIFFER.exception("returning to the last position gave another state");
            }
            System.gc();
            heapBytes = Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
        }
    }

    private void seek(final ReplayedMaster master)
    {
        final SplittableRandom random = new SplittableRandom(SEED);
        for (int i = 0; i < SEEKS; i++)
        {
            progress.update("seeking", i, SEEKS);
            final long position = random.nextLong(files.log().stopPosition());
            final long beganNs = System.nanoTime();
            master.seek(position);
            seekMs = Math.max(seekMs, (System.nanoTime() - beganNs) / 1e6);
        }
    }

    private double seekMsMax()
    {
        return 1e3 * commands / COMMANDS_PER_SEEK_SECOND;
    }

    private void print(final PrintWriter out)
    {
        out.printf(Locale.ROOT, "%,d commands in %,d MB of log, %d users%n%n", commands,
            files.log().stopPosition() >> 20, Workload.USERS);
        line(out, "generated and recorded, commands/s", madePerSecond);
        line(out, "checked and hashed, commands/s", verifiedPerSecond);
        line(out, "dumped, commands/s", dumpedPerSecond);
        line(out, "replayed, commands/s", replayedPerSecond);
        line(out, "slowest of 12 seeks, ms", seekMs);
        line(out, "heap in use at the end, MB", heapBytes / 1e6);
        out.printf(Locale.ROOT, "%n%-50s %s%n", ">= 2,000,000 commands/s replayed in one thread",
            replayedPerSecond >= REPLAYED_MIN ? "yes" : "NO");
        out.printf(Locale.ROOT, "%-50s %s%n", "<= 1 s per 10 million commands to reach a position",
            seekMs <= seekMsMax() ? "yes" : "NO");
        if (!warmUp.isSteady())
        {
            out.println("NOT STEADY: a rate still changed by more than 5 % at the end of its warm-up.");
        }
    }

    private static void line(final PrintWriter out, final String label, final double value)
    {
        out.printf(Locale.ROOT, "%-50s %,14.0f%n", label, value);
    }

    private ObjectNode result()
    {
        return JSON.createObjectNode()
            .put("commands", commands)
            .put("logBytes", files.log().stopPosition())
            .put("users", Workload.USERS)
            .put("dumpedPerSecond", Math.round(dumpedPerSecond))
            .put("verifiedPerSecond", Math.round(verifiedPerSecond))
            .put("replayedPerSecond", Math.round(replayedPerSecond))
            .put("seekMs", Math.round(seekMs))
            .put("steady", warmUp.isSteady())
            .put("heapMB", Math.round(heapBytes / 1e6))
            .put("processors", Runtime.getRuntime().availableProcessors())
            .put("java", System.getProperty("java.version"));
    }
}
