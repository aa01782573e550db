package io.muster.benchmarks.capture;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.benchmarks.game.EchoGame;
import io.muster.node.error.CodedException;

import java.io.PrintStream;
import java.util.List;
import java.util.Locale;
import java.util.function.ToLongBiFunction;

import static io.muster.node.text.PlainJson.JSON;

/** The result of {@code muster bench capture}, as a table with its targets and as JSON. */
final class CaptureReport
{
    private static final double RATIO_MIN = 0.95;
    private static final double BYTES_PER_MB = 1e6;

    final RoundSeries floodOff = new RoundSeries();
    final RoundSeries floodOn = new RoundSeries();
    final RoundSeries pacedOff = new RoundSeries();
    final RoundSeries pacedOn = new RoundSeries();
    long dropped;
    boolean isSteady;
    /** The first event that distorted the load, or null. */
    String disturbance;

    private final CaptureOptions options;
    private final List<String> threads;

    /** @param threads whose allocations and processor time were measured. */
    CaptureReport(final CaptureOptions options, final List<String> threads)
    {
        this.options = options;
        this.threads = threads;
    }

    /** Returns the reason why the result is not valid, or null. */
    private String invalid()
    {
        if (dropped > 0)
        {
            return String.format(Locale.ROOT, "%,d messages were not captured", dropped);
        }
        return floodOff.hasStalled() || floodOn.hasStalled() ? "all traffic stalled for half a second" : disturbance;
    }

    boolean isValid()
    {
        return invalid() == null;
    }

    private GeometricMean ratio()
    {
        return floodOn.ratioTo(floodOff, MeasuredRound::packetsPerSecond);
    }

    /** Returns the allocations of all threads but the capture writers: capture must not slow these threads down. */
    private double agentBytes(final RoundSeries series)
    {
        return perPacket(series, MeasuredRound::allocatedBytes, false);
    }

    private double captureBytes(final RoundSeries series)
    {
        return perPacket(series, MeasuredRound::allocatedBytes, true);
    }

    private double perPacket(
        final RoundSeries series, final ToLongBiFunction<MeasuredRound, Integer> value, final boolean isOfWriters)
    {
        double sum = 0;
        for (int i = 0; i < threads.size(); i++)
        {
            final int thread = i;
            sum += threads.get(i).equals(ThreadMeter.CAPTURE) == isOfWriters ?
                series.perPacket((round) -> value.applyAsLong(round, thread)) : 0;
        }
        return sum;
    }

    private double ownBytes()
    {
        return agentBytes(floodOn) - agentBytes(floodOff);
    }

    private boolean meetsThroughputTarget()
    {
        return ratio().mean() >= RATIO_MIN;
    }

    /** The limit is 1: Netty allocates per read, and reads have varying numbers of packets. An object has 16 bytes. */
    private boolean meetsAllocationTarget()
    {
        return ownBytes() < 1;
    }

    void print(final PrintStream out)
    {
        out.printf(Locale.ROOT, "%n%n%-44s %13s %13s%n", "", "capture off", "capture on");
        line(out, "packets per second", floodOff.mean(MeasuredRound::packetsPerSecond),
            floodOn.mean(MeasuredRound::packetsPerSecond));
        line(out, paced("p50"), pacedOff.median(MeasuredRound::p50Us), pacedOn.median(MeasuredRound::p50Us));
        line(out, paced("p99"), pacedOff.median(MeasuredRound::p99Us), pacedOn.median(MeasuredRound::p99Us));
        line(out, "captured messages per second", floodOff.perSecond(MeasuredRound::messages),
            floodOn.perSecond(MeasuredRound::messages));
        line(out, "batches written per second", floodOff.perSecond(MeasuredRound::batches),
            floodOn.perSecond(MeasuredRound::batches));
        line(out, "captured MB per second", floodOff.perSecond(MeasuredRound::capturedBytes) / BYTES_PER_MB,
            floodOn.perSecond(MeasuredRound::capturedBytes) / BYTES_PER_MB);
        printThreads(out);
        out.printf(Locale.ROOT, "%n%-62s %9.3f  %s  (standard error %.3f)%n",
            "packets per second with capture / without, >= 0.95", ratio().mean(), meetsThroughputTarget() ? "yes" :
                "NO",
            ratio().standardError());
        out.printf(Locale.ROOT, "%-62s %9.3f  %s%n", "bytes per packet that nodes' threads allocate for capture, 0",
            ownBytes(), meetsAllocationTarget() ? "yes" : "NO");
        printNotes(out);
    }

    private void printThreads(final PrintStream out)
    {
        out.printf(Locale.ROOT, "%n%-20s %23s   %27s%n", "", "allocated bytes", "processor ns");
        out.printf(Locale.ROOT, "%-20s %11s %11s   %13s %13s%n", "per packet, thread", "off", "on", "off", "on");
        for (int i = 0; i < threads.size(); i++)
        {
            final int thread = i;
            out.printf(Locale.ROOT, "%-20s %11.3f %11.3f   %13.0f %13.0f%n",
                threads.get(i),
                floodOff.perPacket((round) -> round.allocatedBytes(thread)),
                floodOn.perPacket((round) -> round.allocatedBytes(thread)),
                floodOff.perPacket((round) -> round.cpuNs(thread)),
                floodOn.perPacket((round) -> round.cpuNs(thread)));
        }
    }

    private void printNotes(final PrintStream out)
    {
        out.printf(Locale.ROOT, """

            Session node and game node in one process, with three masters and %,d players on the same %d processors.
            The load saturates them, so the writers' work reduces the throughput of all others. Inputs have %d bytes,
            each player has at most %d in flight, over TCP on loopback; an echo of %d ticks a second. Packets are inputs
            received and outputs sent by the session node. Capture is off and on in turns, in %d rounds of half a second
            each: geometric means, and the standard error of the ratio from adjacent rounds. At the steady rate, %d
            rounds each: medians from input to echo, which include the wait for the tick, up to 10 ms.
            The thread %s runs the writers of both nodes; its allocations are Chronicle Queue's. The gateway's
            allocations are Netty's, per read. Reads have varying numbers of packets, so a difference of less than one
            byte is not significant. capture.ring is %d MiB, which lasts about a second at full speed.
            """, options.players(), Runtime.getRuntime().availableProcessors(), EchoPlayers.INPUT_BYTES,
            options.window(), EchoGame.TICKS_PER_SECOND, floodOn.count(), pacedOn.count(), ThreadMeter.CAPTURE,
            BenchmarkNodes.RING_MIB);
        if (!isSteady)
        {
            out.printf(Locale.ROOT, "%nNOT STEADY: the rate still changed by more than 5 %% after the warm-up.%n");
        }
        if (!isValid())
        {
            out.printf(Locale.ROOT, "%nNOT VALID: %s.%n", invalid());
        }
    }

    private String paced(final String percentile)
    {
        return String.format(Locale.ROOT, "%s at %,d inputs a second, us", percentile, options.rate());
    }

    private static void line(final PrintStream out, final String what, final double off, final double on)
    {
        out.printf(Locale.ROOT, "%-44s %,13.0f %,13.0f%n", what, off, on);
    }

    /** @throws CodedException FILE_UNWRITABLE. */
    ObjectNode json()
    {
        final ObjectNode root = JSON.createObjectNode();
        root.put("valid", isValid());
        root.put("invalidBecause", invalid());
        root.put("steady", isSteady);
        putSeries(root.putObject("captureOff"), floodOff, pacedOff);
        putSeries(root.putObject("captureOn"), floodOn, pacedOn);
        root.put("throughputRatio", rounded(ratio().mean()));
        root.put("throughputRatioStandardError", rounded(ratio().standardError()));
        root.put("ownBytesPerPacket", rounded(ownBytes()));
        root.put("captureThreadBytesPerPacket", rounded(captureBytes(floodOn)));
        root.put("captureThreadBytesPerPacketAtSteadyPace", rounded(captureBytes(pacedOn)));
        root.put("capturedMessagesPerSecond", Math.round(floodOn.perSecond(MeasuredRound::messages)));
        root.put("capturedBatchesPerSecond", Math.round(floodOn.perSecond(MeasuredRound::batches)));
        root.put("capturedBytesPerSecond", Math.round(floodOn.perSecond(MeasuredRound::capturedBytes)));
        root.put("droppedMessages", dropped);
        root.putObject("holds").put("throughput", meetsThroughputTarget()).put("bytes", meetsAllocationTarget());
        root.put("players", options.players());
        root.put("window", options.window());
        root.put("inputBytes", EchoPlayers.INPUT_BYTES);
        root.put("ticksPerSecond", EchoGame.TICKS_PER_SECOND);
        root.put("ratePerSecond", options.rate());
        root.put("rounds", floodOn.count());
        root.put("roundsAtSteadyPace", pacedOn.count());
        root.put("seconds", options.seconds());
        root.put("processors", Runtime.getRuntime().availableProcessors());
        return root;
    }

    private void putSeries(final ObjectNode json, final RoundSeries flood, final RoundSeries paced)
    {
        json.put("packetsPerSecond", Math.round(flood.mean(MeasuredRound::packetsPerSecond)));
        json.put("p50Us", Math.round(paced.median(MeasuredRound::p50Us)));
        json.put("p99Us", Math.round(paced.median(MeasuredRound::p99Us)));
        json.put("bytesPerPacket", rounded(agentBytes(flood)));
        json.put("nsPerPacket", Math.round(perPacket(flood, MeasuredRound::cpuNs, false)));
        json.put("captureThreadNsPerPacket", Math.round(perPacket(flood, MeasuredRound::cpuNs, true)));
        final ObjectNode bytes = json.putObject("bytesPerPacketOfThread");
        for (int i = 0; i < threads.size(); i++)
        {
            final int thread = i;
            bytes.put(threads.get(i), rounded(flood.perPacket((round) -> round.allocatedBytes(thread))));
        }
    }

    private static double rounded(final double value)
    {
        return Math.round(value * 1_000) / 1_000.0;
    }
}
