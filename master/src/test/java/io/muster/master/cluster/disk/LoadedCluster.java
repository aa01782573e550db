package io.muster.master.cluster.disk;

import io.muster.master.cluster.EncodedCommands;
import io.muster.master.cluster.MasterCluster;
import io.muster.master.cluster.ScriptedNode;
import io.muster.master.cluster.TestDriver;
import org.agrona.CloseHelper;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** Three replicas with small files, a node that logs in users, and snapshots on demand. */
final class LoadedCluster implements AutoCloseable
{
    private static final int USERS_PER_SEGMENT = 600;

    final MasterCluster cluster;
    final ScriptedNode node;

    private final TestDriver driver = new TestDriver();
    private final Path dir;
    private int users;

    LoadedCluster(final Path dir, final Map<String, String> settings)
    {
        this.dir = dir;
        final Map<String, String> all = new HashMap<>(Map.of(
            "master.logTerm", "64k", "master.segment", "64k",
            "master.snapshotInterval", "0s", "master.lease", "600s"));
        all.putAll(settings);
        try
        {
            cluster = new MasterCluster(dir, all).start();
            node = new ScriptedNode(driver.aeron, cluster.ingressEndpoints(), 1);
            node.register(1);
        }
        catch (final RuntimeException | Error ex)
        {
            close();
            throw ex;
        }
    }

    int users()
    {
        return users;
    }

    void enter(final int more)
    {
        for (int i = 0; i < more; i++)
        {
            node.send(EncodedCommands.userEnter(users, "user-" + users));
            users++;
            node.poll();
        }
        node.awaitApplied();
    }

    void await(final String what, final BooleanSupplier condition)
    {
        node.await(what + "; " + cluster.output(), condition);
    }

    void awaitEqualDigests(final int member, final int other)
    {
        await("an equal digest", () ->
        {
            assertTrue(cluster.member(member).isAlive(), cluster::output);
            return cluster.haveEqualDigests(member, other);
        });
    }

    /** Takes snapshots on all running replicas, one log segment apart. */
    void takeSnapshots(final int more)
    {
        for (int i = 0; i < more; i++)
        {
            enter(USERS_PER_SEGMENT);
            cluster.takeSnapshot(node);
        }
    }

    /** Takes snapshots until no running replica has the log up to the present position. */
    void purge()
    {
        final long position = cluster.status(cluster.awaitLeader(), "applied_position");
        takeSnapshots(3);
        living().forEach((member) ->
            await("a purged log", () -> cluster.status(member, "log_start_position") > position));
    }

    private IntStream living()
    {
        return IntStream.range(0, MasterCluster.MEMBERS).filter((member) -> cluster.member(member).isAlive());
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(node, cluster, driver);
    }
}
