package io.muster.failover.shared;

import io.muster.failover.fault.game.SampleCopies;
import io.muster.failover.node.TestCluster;
import io.muster.failover.operate.Operator;
import io.muster.node.Await;
import io.muster.node.disk.FileTrees;
import io.muster.operations.local.PortBlock;
import io.muster.operations.local.ProcessKind;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * A cluster of {@code muster up}, with an operator and players. Its timeouts are so long that a busy machine trips none
 * of them. Only the leader's timeout is ever waited for.
 */
final class SharedCluster implements AutoCloseable
{
    /** A rollback that abandons a test's documents needs force. */
    static final String BACK_TO_JARS = "rollback --force";

    private static final List<String> SETTINGS = List.of(
        "master.leaderTimeout=5s", "master.canvassTimeout=10s", "master.diskStall=60s", "master.lease=600s",
        "master.grace=600s", "master.sessionTimeout=600s", "master.startTimeout=600s", "master.usersMax=10000",
        "master.createInterval=0s", "link.messageTimeout=60s", "link.newLeaderTimeout=15s", "queries.timeout=60s",
        "session.heartbeat=60s", "session.loginMax=600s", "session.enterMax=600s", "session.drainSettle=0s",
        "game.standbyTimeout=60s", "game.durable=lobby", "mail.url=print", "session.datagrams=true",
        "accounts.hashMemory=64k");

    final Operator operator;
    final TestCluster players;
    /** The jar of the {@link Puppet}, which the game nodes run beside copies of the samples. */
    final Path puppetJar;

    private final PortBlock ports = PortBlock.claim();

    SharedCluster() throws IOException
    {
        operator = new Operator(Files.createTempDirectory("muster-shared-"));
        puppetJar = PuppetJar.writeTo(operator.folder());
        final String enginePorts = "game.enginePorts=" + ports.port(100) + "-" + ports.port(PortBlock.SIZE - 1);
        try
        {
            operator.up(ports, Stream.concat(SETTINGS.stream(), Stream.of(enginePorts)).toList(), puppetJar,
                SampleCopies.writeTo(operator.folder()), TavernJar.writeTo(operator.folder()),
                TavernJar.writeSquareTo(operator.folder()));
        }
        catch (final RuntimeException ex)
        {
            operator.downIfUp();
            throw ex;
        }
        players = new TestCluster(operator.cluster());
    }

    /** Logs the players of a test out, and waits until the cluster is as the next test expects it. */
    void tidy()
    {
        operator.awaitReady();
        players.logOut();
        Await.until(Operator.COMMAND_S, () -> "the end of all instances:\n" + operator.run("find instances"),
            () -> operator.awaitApi().get("/v1/instances").path("items").isEmpty());
        operator.cluster().nodes(ProcessKind.GAME).forEach((node) -> operator.cluster().status(node).ifPresent((it) ->
            assertEquals(0, it.number("standbys_diverged_total"), node::logText)));
    }

    /** Stops the cluster. Returns the folder with its data and logs. */
    Path stop()
    {
        try (ports; players)
        {
            operator.downIfUp();
        }
        return operator.folder();
    }

    @Override
    public void close()
    {
        FileTrees.delete(stop());
    }
}
