package io.muster.failover.fault.peer;

import io.muster.failover.fault.Fault;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.failover.fault.peer.ForgedMessages.ForgedMessage;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.NodeSpec;
import io.muster.operations.local.ProcessKind;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * A program without the cluster's key sends to every port of every process: forged registrations, votes, requests to
 * the archive, witnesses, seats and events, and random and empty packets.
 */
public final class HostilePeers implements Fault
{
    private static final String REFUSED = "peers_refused_total";
    private static final long DURATION_NS = TimeUnit.SECONDS.toNanos(10);
    /** About 5,000 datagrams a second in all. */
    private static final long PAUSE_NS = TimeUnit.MICROSECONDS.toNanos(500);
    private static final int ROUNDS_PER_CONNECTION = 200;
    /** A forged stream is repeated, because the receiver would need a moment to open it. */
    private static final int ROUNDS_PER_SESSION = 500;

    private final List<Target> targets = new ArrayList<>();
    private final List<TcpPort> tcpPorts = new ArrayList<>();

    private record Target(String host, List<ForgedMessage> messages, List<Integer> udpPorts)
    {
    }

    private record TcpPort(String host, int port)
    {
    }

    @Override
    public String name()
    {
        return "hostile-peers";
    }

    @Override
    public String description()
    {
        return "forged messages and random packets at every port of every process, without the cluster's key";
    }

    @Override
    public boolean isUnnoticeable()
    {
        return true;
    }

    @Override
    public List<String> expectedLogLines()
    {
        return List.of("muster: M0160 refused a stream from " + Stranger.ADDRESS.replace(".", "\\.") + ":.*");
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        final Map<LocalNode, Long> before = refused(cluster);
        try (Stranger stranger = new Stranger())
        {
            findTargets(cluster, stranger.replyPort());
            final long datagrams = attack(stranger);
            if (stranger.hasReply())
            {
                cluster.addViolation("a node replied to a forged message");
            }
            final Map<LocalNode, Long> after = refused(cluster);
            after.forEach((node, count) -> IneffectiveFaultException.unless(
                count > before.get(node), node + " refused no forged stream"));
            return "each node refused streams among " + datagrams + " datagrams";
        }
    }

    /** The session node of a front process counts for both nodes. */
    private static Map<LocalNode, Long> refused(final FaultyCluster cluster)
    {
        final Map<LocalNode, Long> counts = new LinkedHashMap<>();
        cluster.processes().processes().forEach((node) -> counts.put(node, cluster.counter(node, REFUSED)));
        return counts;
    }

    private void findTargets(final FaultyCluster cluster, final int replyPort)
    {
        targets.clear();
        tcpPorts.clear();
        for (final LocalNode node : cluster.processes().nodes())
        {
            final NodeSpec spec = node.spec();
            targets.add(new Target(spec.host(), ForgedMessages.of(spec, replyPort),
                node.process().map(UdpPorts::of).orElse(List.of())));
            tcpPorts.add(new TcpPort(spec.host(), spec.statusPort()));
            if (spec.kind() == ProcessKind.SESSION)
            {
                tcpPorts.add(new TcpPort(spec.host(), spec.tcpPort()));
                tcpPorts.add(new TcpPort(spec.host(), spec.webSocketPort()));
            }
        }
    }

    /** @return the number of datagrams sent. */
    private long attack(final Stranger stranger)
    {
        final long beginNs = System.nanoTime();
        long datagrams = 0;
        for (int round = 0; System.nanoTime() - beginNs < DURATION_NS; round++)
        {
            final Target target = targets.get(round % targets.size());
            final int turn = round / targets.size();
            stranger.send(
                target.host, target.messages.get(turn % target.messages.size()), round / ROUNDS_PER_SESSION);
            datagrams += 2;
            if (!target.udpPorts.isEmpty())
            {
                stranger.sendRandom(target.host, target.udpPorts.get(turn % target.udpPorts.size()));
                datagrams++;
            }
            if (round % ROUNDS_PER_CONNECTION == 0)
            {
                final TcpPort port = tcpPorts.get(round / ROUNDS_PER_CONNECTION % tcpPorts.size());
                stranger.connect(port.host, port.port);
            }
            LockSupport.parkNanos(PAUSE_NS);
        }
        return datagrams;
    }
}
