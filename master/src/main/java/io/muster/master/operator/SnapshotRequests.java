package io.muster.master.operator;

import io.aeron.Aeron;
import io.aeron.cluster.ClusterControl;
import io.aeron.exceptions.AeronException;
import io.muster.node.MonotonicEpochClock;
import io.muster.node.status.HttpPageServer.PageReply;
import io.muster.node.status.HttpPageServer.PageRequest;
import io.muster.node.time.RunClock;
import org.agrona.concurrent.status.AtomicCounter;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Begins a snapshot at an operator's request. The leader's consensus module writes the request into the log, so all
 * replicas take the snapshot at the same position. The threads of the status page call this class.
 */
public final class SnapshotRequests
{
    private static final long PAUSE_MAX_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long POLL_NS = TimeUnit.MICROSECONDS.toNanos(200);
    private static final int CLUSTER_ID = 0;

    private final Path aeronDir;
    private final AtomicCounter unfinished;

    /**
     * Creates the handler.
     *
     * @param aeronDir   of this replica's media driver.
     * @param unfinished is 1 while this replica writes a snapshot.
     */
    public SnapshotRequests(final Path aeronDir, final AtomicCounter unfinished)
    {
        this.aeronDir = aeronDir;
        this.unfinished = unfinished;
    }

    /**
     * Begins a snapshot, and waits until commands continue. The replicas then complete it in the background.
     *
     * @return {@code paused NS}: the longest time that commands can have waited. {@code running} if a snapshot was
     *         running already, and {@code follower} if this replica does not lead. 503 if the result is not known.
     */
    public PageReply begin(final PageRequest ignored)
    {
        final Aeron.Context client = new Aeron.Context()
            .aeronDirectoryName(aeronDir.toString())
            .epochClock(MonotonicEpochClock.INSTANCE)
            .nanoClock(RunClock.INSTANCE)
            .errorHandler((error) -> {});
        try (Aeron aeron = Aeron.connect(client))
        {
            final AtomicCounter toggle = ClusterControl.findControlToggle(aeron.countersReader(), CLUSTER_ID);
            return toggle == null ? PageReply.of(200, "follower\n") : begin(toggle);
        }
        catch (final AeronException | IllegalStateException closing)
        {
            return unknown();
        }
    }

    private PageReply begin(final AtomicCounter toggle)
    {
        if (ClusterControl.ToggleState.get(toggle) == ClusterControl.ToggleState.INACTIVE)
        {
            return PageReply.of(200, "follower\n");
        }
        final long beganNs = RunClock.INSTANCE.nanoTime();
        if (unfinished.get() == 1 || !ClusterControl.ToggleState.SNAPSHOT.toggle(toggle))
        {
            return PageReply.of(200, "running\n");
        }
        // The consensus module resets the toggle when commands continue.
        while (ClusterControl.ToggleState.get(toggle) == ClusterControl.ToggleState.SNAPSHOT)
        {
            if (RunClock.INSTANCE.nanoTime() - beganNs > PAUSE_MAX_NS)
            {
                return unknown();
            }
            LockSupport.parkNanos(POLL_NS);
        }
        if (ClusterControl.ToggleState.get(toggle) == ClusterControl.ToggleState.INACTIVE)
        {
            return unknown();
        }
        return PageReply.of(200, "paused " + (RunClock.INSTANCE.nanoTime() - beganNs) + "\n");
    }

    private static PageReply unknown()
    {
        return PageReply.of(503, "the replica does not confirm the snapshot\n");
    }
}
