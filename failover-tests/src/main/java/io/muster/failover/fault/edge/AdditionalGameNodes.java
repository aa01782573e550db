package io.muster.failover.fault.edge;

import io.aeron.Aeron;
import io.aeron.driver.MediaDriver;
import io.muster.codecs.RefusalCode;
import io.muster.node.capture.Capture;
import io.muster.node.link.LinkListener;
import io.muster.node.link.LinkSettings;
import io.muster.node.link.MasterLink;
import io.muster.node.link.NodeRegistration;
import io.muster.node.link.NodeRegistration.GamePart;
import io.muster.node.link.NodeRegistration.GameTypeOffer;
import io.muster.node.machine.Endpoint;
import io.muster.node.machine.Preflight;
import io.muster.node.peer.PeerAuthentication;
import io.muster.node.settings.NodeSettings;
import io.muster.node.settings.Settings;
import io.muster.node.status.Counters;
import io.muster.node.thread.AeronLauncher;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.ProcessKind;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Game nodes that are registered with the master and run no instances. All of them are in this process and on one
 * thread. Their game type is one that nobody plays.
 */
final class AdditionalGameNodes implements AutoCloseable, Agent
{
    private static final String HOST = "127.0.0.1";
    private static final int FIRST_NODE_ID = 1_000;
    private static final GamePart GAMES = new GamePart(List.of(new GameTypeOffer("unplayed", 1, 1)));
    private static final LinkListener NO_LISTENER = new LinkListener()
    {
        @Override
        public void onRegistered(final long leaseMs)
        {
        }

        @Override
        public void onEvent(final int templateId, final DirectBuffer buffer, final int offset, final int length)
        {
        }

        @Override
        public void onDown(final RefusalCode code)
        {
        }
    };

    private final List<MasterLink> links = new ArrayList<>();
    private final MediaDriver driver;
    private final Aeron aeron;
    private final AgentRunner runner;

    /** @param cluster to register with. */
    AdditionalGameNodes(final LocalCluster cluster, final int count)
    {
        final String members = cluster.nodes(ProcessKind.MASTER).stream()
            .map((node) -> node.spec().number() + "=" + Endpoint.of(node.spec().host(), node.spec().firstPort()))
            .collect(Collectors.joining(","));
        final NodeSettings node = new NodeSettings(settings(cluster, members, FIRST_NODE_ID), "additional");
        driver = AeronLauncher.launchDriver(
            node, new PeerAuthentication(node, new Counters(), System.err::println), AdditionalGameNodes::ignore);
        aeron = AeronLauncher.connect(node, AdditionalGameNodes::ignore);
        for (int i = 0; i < count; i++)
        {
            final Settings settings = settings(cluster, members, FIRST_NODE_ID + i);
            final NodeRegistration registration = new NodeRegistration(1, freeEndpoint(), freeEndpoint(), GAMES);
            links.add(new MasterLink(new LinkSettings(settings, new NodeSettings(settings, "additional")), aeron,
                registration, NO_LISTENER, new Counters(), Capture.DISABLED.createRing()));
        }
        runner = new AgentRunner(new SleepingMillisIdleStrategy(1), AdditionalGameNodes::ignore, null, this);
    }

    private static Settings settings(final LocalCluster cluster, final String members, final int nodeId)
    {
        final Map<String, String> settings = new HashMap<>();
        settings.put("master.members", members);
        settings.put("node.id", String.valueOf(nodeId));
        settings.put("node.mtu", "8k");
        settings.put(NodeSettings.CLUSTER_KEY_FILE, cluster.clusterKeyFile().toString());
        return Settings.of(null, settings);
    }

    private static String freeEndpoint()
    {
        return Endpoint.of(HOST, Preflight.resolveUdpPort(HOST, 0));
    }

    /** The session nodes show whether the fault has an effect, so errors here need no report. */
    private static void ignore(final Throwable thrown)
    {
    }

    void start()
    {
        AgentRunner.startOnThread(runner);
    }

    @Override
    public int doWork()
    {
        final long nowNs = System.nanoTime();
        int work = 0;
        for (final MasterLink link : links)
        {
            work += link.poll(nowNs);
        }
        return work;
    }

    @Override
    public String roleName()
    {
        return "additional-game-nodes";
    }

    /** Deregisters the nodes. */
    @Override
    public void close()
    {
        runner.close();
        CloseHelper.quietCloseAll(links);
        CloseHelper.quietCloseAll(aeron, driver);
    }
}
