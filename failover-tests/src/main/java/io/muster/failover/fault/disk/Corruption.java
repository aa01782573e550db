package io.muster.failover.fault.disk;

import io.muster.failover.fault.Fault;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.master.witness.DivergenceException;
import io.muster.node.Await;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Corrupts a file of a follower that is down. After the restart the follower must exit with an error code, or recover
 * to the state of the others. One that exits is restarted with an empty disk, as an operator would do.
 */
public final class Corruption implements Fault
{
    /** The file that is corrupted, and how. */
    public enum CorruptionKind
    {
        LOG_FLIP("log-flip", ".rec", true, false),
        LOG_LENGTH_FLIP("log-length-flip", ".rec", true, false),
        LOG_TRUNCATED("log-truncated", ".rec", false, false),
        SNAPSHOT_FLIP("snapshot-flip", ".rec", true, true),
        CATALOG_FLIP("catalog-flip", "archive.catalog", true, false),
        CATALOG_TRUNCATED("catalog-truncated", "archive.catalog", false, false),
        RECORDING_LOG_FLIP("recording-log-flip", "recording.log", true, false),
        RECORDING_LOG_TRUNCATED("recording-log-truncated", "recording.log", false, false),
        VOTES_FLIP("votes-flip", "node-state.dat", true, false);

        private final String name;
        private final String end;
        private final boolean isFlip;
        private final boolean isOfSnapshot;

        CorruptionKind(final String name, final String end, final boolean isFlip, final boolean isOfSnapshot)
        {
            this.name = name;
            this.end = end;
            this.isFlip = isFlip;
            this.isOfSnapshot = isOfSnapshot;
        }
    }

    private static final Pattern REFUSAL = Pattern.compile("muster: (M\\d{4}) ");
    private static final String SNAPSHOTS = "snapshots_total";
    private static final long BACK_MS = 60_000;
    private static final String CONTRADICTED = DivergenceException.class.getName();
    private static final long CONTRADICTED_MS = 3_000;
    private static final long DOWN_MS = 500;

    private final CorruptionKind kind;
    private final long seed = System.nanoTime();
    private final FileCorruptor corruptor = new FileCorruptor(seed);

    public Corruption(final CorruptionKind kind)
    {
        this.kind = kind;
    }

    @Override
    public String name()
    {
        return kind.name;
    }

    @Override
    public String description()
    {
        return (kind.isFlip ? "a bit flipped in " : "the second half removed from ") +
            (kind == CorruptionKind.LOG_LENGTH_FLIP ? "the length of a frame in " : "") +
            (kind.isOfSnapshot ? "a snapshot" : "*" + kind.end) + " of a follower that is down";
    }

    @Override
    public void prepare(final ClusterPlan plan)
    {
        if (kind.isOfSnapshot)
        {
            plan.with(ProcessKind.MASTER, "master.snapshotInterval", "3s");
        }
    }

    @Override
    public boolean mayDiverge()
    {
        return kind == CorruptionKind.LOG_FLIP || kind == CorruptionKind.LOG_LENGTH_FLIP;
    }

    @Override
    public List<String> expectedLogLines()
    {
        return List.of(
            ".*" + CONTRADICTED + ".*|\\s+at .*",
            "muster: M01(3\\d|41) .*",
            "muster: (survived|\\d+ x) .*(CRC|checksum|Archive|catalog|recording).*");
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        final LocalNode node = cluster.others(cluster.awaitLeader()).get(0);
        if (kind.isOfSnapshot)
        {
            IneffectiveFaultException.unless(
                Await.within(BACK_MS, () -> cluster.counter(node, SNAPSHOTS) > 0), node + " has taken no snapshot");
        }
        cluster.kill(node);
        Await.delay(DOWN_MS);
        final Path file = kind.isOfSnapshot ? FileCorruptor.lastRecording(cluster.directory(node)) :
            FileCorruptor.largest(cluster.directory(node), kind.end);
        IneffectiveFaultException.unless(file != null, "there is no file " + kind.end);
        final String result = (kind == CorruptionKind.LOG_LENGTH_FLIP ? corruptor.flipLength(file) :
            kind.isFlip ? corruptor.flip(file) : corruptor.truncate(file)) + ", seed " + seed;
        cluster.restart(node);
        return result + "; " + node + " " + outcome(cluster, node);
    }

    /** A follower that the others contradict stops, perhaps only after it was healthy. A supervisor starts it again. */
    private static boolean isDecided(final FaultyCluster cluster, final LocalNode node)
    {
        if (cluster.isHealthy(node) && !Await.within(CONTRADICTED_MS, () -> !node.isAlive()))
        {
            return true;
        }
        final boolean hasEnded = !node.isAlive();
        if (hasEnded && node.logText().contains(CONTRADICTED))
        {
            cluster.restart(node);
            return false;
        }
        return hasEnded;
    }

    private static String outcome(final FaultyCluster cluster, final LocalNode node)
    {
        final boolean decided = Await.within(BACK_MS, () -> isDecided(cluster, node));
        if (node.isAlive() && decided)
        {
            return "recovered";
        }
        if (node.isAlive())
        {
            cluster.kill(node);
        }
        final Matcher refusal = REFUSAL.matcher(node.logText());
        final boolean hasRefused = decided && refusal.find();
        final String outcome = hasRefused ? "exited with " + refusal.group(1) :
            decided ? "exited without a code" : "neither recovered nor exited within a minute";
        if (!hasRefused)
        {
            cluster.addViolation(node + " " + outcome);
        }
        cluster.wipe(node);
        cluster.restart(node);
        return outcome;
    }
}
