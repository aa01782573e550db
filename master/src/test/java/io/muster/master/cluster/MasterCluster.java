package io.muster.master.cluster;

import io.aeron.cluster.ClusterTool;
import io.muster.build.FirstStart;
import io.muster.node.Await;
import org.agrona.IoUtil;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** Three replicas on this machine, each in a process of its own. */
public final class MasterCluster implements AutoCloseable
{
    public static final int MEMBERS = 3;

    private static final int PORTS_EACH = 8;
    private static final int PATIENCE_S = 30;

    private final List<MasterProcess> processes;
    private final List<Integer> basePorts;
    private final Path driverDir;
    private final Path dir;

    /** @param settings of all replicas, besides the necessary ones. */
    public MasterCluster(final Path dir, final Map<String, String> settings)
    {
        this.dir = dir;
        final int firstPort = FreePorts.block(MEMBERS * PORTS_EACH);
        basePorts = IntStream.range(0, MEMBERS).mapToObj((id) -> firstPort + id * PORTS_EACH).toList();
        driverDir = Path.of("/dev/shm/muster-test-" + ProcessHandle.current().pid() + "-" + firstPort);
        processes = IntStream.range(0, MEMBERS).mapToObj((id) -> process(id, dir, settings)).toList();
    }

    private MasterProcess process(final int memberId, final Path dir, final Map<String, String> settings)
    {
        final Map<String, String> all = new HashMap<>(settings);
        // A pause of a busy machine must not start an election.
        all.putIfAbsent("master.leaderTimeout", "2s");
        all.putIfAbsent("master.canvassTimeout", "4s");
        all.put("master.members", IntStream.range(0, MEMBERS)
            .mapToObj((id) -> id + "=127.0.0.1:" + basePorts.get(id))
            .collect(Collectors.joining(",")));
        all.put("node.aeronDir", driverDirOf(memberId).toString());
        return new MasterProcess(memberId, basePorts.get(memberId), dir, all);
    }

    public Path driverDirOf(final int memberId)
    {
        return driverDir.resolve("master-" + memberId);
    }

    /** Starts the new cluster, and waits until all members apply the log. On failure every process is killed. */
    public MasterCluster start()
    {
        try
        {
            MasterJvm.onClusterStart();
            driverDir.toFile().mkdirs();
            processes.forEach(MasterProcess::start);
            FirstStart.run(() -> Await.until(
                PATIENCE_S, () -> "a leader; " + output(), () -> leader() >= 0 && allFollow() || hasEnded()));
            if (hasEnded())
            {
                throw new IllegalStateException("a member ended while the cluster started; " + output());
            }
            return this;
        }
        catch (final RuntimeException | Error ex)
        {
            close();
            throw ex;
        }
    }

    /** Starts the members that a test has killed, and waits until all have the same state. */
    public void repair()
    {
        processes.stream().filter((member) -> !member.isAlive()).forEach(MasterProcess::start);
        final int leader = awaitLeader();
        for (int id = 0; id < MEMBERS; id++)
        {
            final int member = id;
            Await.until(PATIENCE_S, () -> "equal digests; " + output(), () -> haveEqualDigests(member, leader));
        }
    }

    /**
     * Has all running members take a snapshot.
     *
     * @param node is polled meanwhile.
     */
    public void takeSnapshot(final ScriptedNode node)
    {
        final long[] before = IntStream.range(0, MEMBERS).mapToLong((id) -> status(id, "snapshots_total")).toArray();
        node.await("a leader that takes a snapshot", () -> ClusterTool.snapshot(
            dir.resolve("master-" + awaitLeader()).resolve("cluster").toFile(),
            new PrintStream(OutputStream.nullOutputStream())));
        IntStream.range(0, MEMBERS).filter((id) -> processes.get(id).isAlive()).forEach((id) ->
            node.await("a snapshot of member " + id, () -> status(id, "snapshots_total") > before[id]));
    }

    private boolean allFollow()
    {
        return processes.stream().allMatch((member) -> member.status("applied_position", 0) > 0);
    }

    private boolean hasEnded()
    {
        return !processes.stream().allMatch(MasterProcess::isAlive);
    }

    public MasterProcess member(final int memberId)
    {
        return processes.get(memberId);
    }

    /** Waits for a leader and returns its member id. */
    public int awaitLeader()
    {
        final AtomicInteger leader = new AtomicInteger();
        Await.until(PATIENCE_S, () -> "a leader; " + output(), () ->
        {
            leader.set(leader());
            return leader.get() >= 0;
        });
        return leader.get();
    }

    /** Returns a running follower. */
    public int awaitFollower()
    {
        final int leader = awaitLeader();
        return IntStream.range(0, MEMBERS)
            .filter((id) -> id != leader && processes.get(id).isAlive()).findFirst().orElseThrow();
    }

    private int leader()
    {
        return IntStream.range(0, MEMBERS)
            .filter((id) -> processes.get(id).isAlive() && processes.get(id).status("is_leader", 0) == 1)
            .findFirst().orElse(-1);
    }

    /** Waits until a counter of a member's status page reaches a value. */
    public void awaitStatus(final int memberId, final String name, final long least)
    {
        Await.until(PATIENCE_S,
            () -> name + " of " + memberId + " to be " + least + ", not " + status(memberId, name) + "; " + output(),
            () -> status(memberId, name) >= least);
    }

    /** True if a member has caught up with another one, and both show the same digest at the same position. */
    public boolean haveEqualDigests(final int memberId, final int otherId)
    {
        final long reached = status(otherId, "applied_position");
        final String digest = processes.get(memberId).digest();
        return !digest.isEmpty() && digest.equals(processes.get(otherId).digest()) &&
            status(memberId, "applied_position") >= reached;
    }

    /** Waits until a member has caught up with the leader. @param node is polled meanwhile. */
    public void awaitEqualDigests(final ScriptedNode node, final int memberId)
    {
        Await.until(PATIENCE_S, () -> "an equal digest; " + output(), () ->
        {
            node.poll();
            assertTrue(member(memberId).isAlive(), this::output);
            return haveEqualDigests(memberId, awaitLeader());
        });
    }

    public long status(final int memberId, final String name)
    {
        return processes.get(memberId).status(name, Long.MIN_VALUE);
    }

    public String ingressEndpoints()
    {
        return IntStream.range(0, MEMBERS)
            .mapToObj((id) -> id + "=127.0.0.1:" + basePorts.get(id))
            .collect(Collectors.joining(","));
    }

    public String archiveEndpoint(final int memberId)
    {
        return "127.0.0.1:" + (basePorts.get(memberId) + 4);
    }

    public String queryEndpoint(final int memberId)
    {
        return "127.0.0.1:" + (basePorts.get(memberId) + 5);
    }

    /** Returns the output of all replicas, for failure messages. */
    public String output()
    {
        return processes.stream().map(MasterProcess::output).collect(Collectors.joining("\n--\n"));
    }

    @Override
    public void close()
    {
        processes.forEach(MasterProcess::close);
        processes.stream().filter(MasterProcess::isAlive).forEach(MasterProcess::awaitEnd);
        IoUtil.delete(driverDir.toFile(), true);
    }
}
