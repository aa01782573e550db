package io.muster.benchmarks.match;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.QueueChangedDecoder;
import io.muster.codecs.QueueChangedEncoder;
import io.muster.console.report.LinePlot;
import io.muster.node.disk.DurableFiles;
import io.muster.node.error.ErrorCode;
import io.muster.operations.progress.ProgressLine;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;

import static io.muster.node.text.PlainJson.JSON;

/**
 * Runs tickets through splitting and merging ranges over four simulated days. The peak has 19 times the tickets of
 * the night, and the mean skill moves with the time of day.
 */
final class BillionRun
{
    private static final int HOURS = 96;
    private static final long HOUR_MS = 3_600_000;
    private static final double DAY_MS = 24.0 * HOUR_MS;
    private static final double SWING = 0.9;
    /** Four days of a billion tickets. Fewer tickets get shorter days, so that the load stays the same. */
    private static final double TICKETS_PER_MS = 1e9 / (HOURS * HOUR_MS);
    private static final int SPLIT_RATE = 1_200;

    private final Path checkpoint;
    private final BillionState state;
    private final RangeCluster cluster;
    private final long hourMs;

    BillionRun(final long total, final Path checkpoint)
    {
        this.checkpoint = checkpoint;
        state = read(checkpoint);
        if (state.total != 0 && state.total != total)
        {
            throw ErrorCode.OPTION_INVALID.exception(checkpoint + " belongs to a run of " + state.total + " tickets");
        }
        state.total = total;
        hourMs = Math.max(1, Math.round(total / TICKETS_PER_MS / HOURS / RangeCluster.PASS_MS)) * RangeCluster.PASS_MS;
        cluster = new RangeCluster(state, SPLIT_RATE);
        if (state.ranges != null)
        {
            cluster.route.decode(new QueueChangedDecoder().wrapAndApplyHeader(new UnsafeBuffer(state.ranges), 0,
                new MessageHeaderDecoder()));
        }
        state.waiting.forEach((ticket) -> cluster.add(ticket.id(), ticket.createdMs(), ticket.skill()));
    }

    private static BillionState read(final Path file)
    {
        try
        {
            return Files.exists(file) ? JSON.readValue(file.toFile(), BillionState.class) : new BillionState();
        }
        catch (final IOException ex)
        {
            throw ErrorCode.OPTION_INVALID.exception(file + " is no checkpoint of this benchmark");
        }
    }

    /**
     * Runs the next hour and saves the checkpoint.
     *
     * @return false if the run was complete.
     */
    boolean runHour(final ProgressLine progress)
    {
        final int hour = state.hours.size();
        if (hour == HOURS)
        {
            return false;
        }
        final long startNs = System.nanoTime();
        final long submittedBefore = state.submitted;
        final long[] waits = state.waits.clone();
        final SplittableRandom random = new SplittableRandom(hour);
        state.beginHour();
        for (long nowMs = hour * hourMs + RangeCluster.PASS_MS;
            nowMs <= (hour + 1) * hourMs || hour == HOURS - 1 && !cluster.open.isEmpty(); nowMs += RangeCluster.PASS_MS)
        {
            submit(nowMs, random);
            cluster.pass(nowMs);
            progress.update("tickets", state.submitted, state.total);
        }
        state.endHour(cluster.open.stream().map((it) -> new BillionState.WaitingTicket(it.id, it.createdMs, it.skill))
            .toList());
        Arrays.setAll(waits, (i) -> state.waits[i] - waits[i]);
        state.hours.add(new BillionState.SimulatedHour((state.submitted - submittedBefore) * 1e3 / hourMs,
            cluster.route.ranges.current().count(), waitMs(waits, 50), waitMs(waits, 99)));
        state.seconds += (System.nanoTime() - startNs) / 1e9;
        save();
        return true;
    }

    private void submit(final long nowMs, final SplittableRandom random)
    {
        final double share = Math.min(1, (double)nowMs / (HOURS * hourMs));
        final double turns = 2 * Math.PI * HOURS * HOUR_MS / DAY_MS;
        final double phase = Math.sin(share * turns);
        final long count = Math.round(state.total * (share - SWING * phase / turns)) - state.submitted;
        for (long i = 0; i < count; i++)
        {
            cluster.add(state.nextId(), nowMs - RangeCluster.PASS_MS + i * RangeCluster.PASS_MS / count,
                random.nextGaussian(1_500 + 100 * phase, 300));
        }
    }

    private void save()
    {
        final ExpandableArrayBuffer message = new ExpandableArrayBuffer();
        cluster.route.encode(new QueueChangedEncoder().wrapAndApplyHeader(message, 0, new MessageHeaderEncoder()));
        state.ranges = message.byteArray();
        try
        {
            DurableFiles.write(checkpoint, JSON.writeValueAsBytes(state));
        }
        catch (final IOException ex)
        {
            throw ErrorCode.FILE_UNWRITABLE.exception("cannot write " + checkpoint);
        }
    }

    private static long waitMs(final long[] counts, final double percent)
    {
        return (long)BillionState.WAIT_UNIT_MS * BillionState.percentile(counts, percent);
    }

    ObjectNode result()
    {
        return JSON.<ObjectNode>valueToTree(state).retain("submitted", "matched", "timedOut", "lost", "twice",
            "refused", "splits", "merges").put("seconds", Math.round(state.seconds)).put("waitP50Ms",
            waitMs(state.waits, 50)).put("waitP95Ms", waitMs(state.waits, 95)).put("waitP99Ms", waitMs(state.waits, 99))
            .put("waitMaxMs", waitMs(state.waits, 100)).put("qualityP1", BillionState.percentile(state.qualities,
            1) / 1e3).put("qualityP50", BillionState.percentile(state.qualities, 50) / 1e3).put("qualityP99",
            BillionState.percentile(state.qualities, 99) / 1e3);
    }

    String plot()
    {
        final List<BillionState.SimulatedHour> hours = state.hours;
        final String axis = "simulated hour";
        return LinePlot.svg(new LinePlot("Load", axis).add("new tickets a second", HOURS - 1,
            (hour) -> hours.get(hour).ticketsPerSecond()), new LinePlot("Ranges", axis).add("at the end of the hour",
            HOURS - 1, (hour) -> hours.get(hour).ranges()), new LinePlot("Wait in milliseconds", axis).add("median",
            HOURS - 1, (hour) -> hours.get(hour).waitP50Ms()).add("99th percentile", HOURS - 1,
                (hour) -> hours.get(hour).waitP99Ms()));
    }
}
