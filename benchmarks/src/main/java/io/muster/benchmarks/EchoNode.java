package io.muster.benchmarks;

import io.muster.master.MasterSettings;
import io.muster.master.Replica;
import io.muster.node.NodeResources;
import io.muster.node.peer.PeerAuthentication;
import io.muster.node.process.Node;
import io.muster.node.process.NodeProcess;
import io.muster.node.settings.Settings;
import io.muster.node.status.Counters;
import io.muster.node.status.StatusPage;
import io.muster.node.thread.AeronLauncher;
import org.agrona.ErrorHandler;

/** A member of a raw Aeron Cluster, launched exactly like a replica of the master, with an echo service. */
public final class EchoNode implements Node
{
    private final MasterSettings settings;
    private final Counters counters = new Counters();
    private final NodeResources resources = new NodeResources();

    /** @param settings the settings of a master. */
    public EchoNode(final Settings settings)
    {
        this.settings = new MasterSettings(settings);
    }

    public static void main(final String[] args)
    {
        NodeProcess.run(args, EchoNode::new);
    }

    @Override
    public String start(final ErrorHandler onFailure)
    {
        final PeerAuthentication peers =
            resources.add(new PeerAuthentication(settings.node, counters, System.err::println));
        final Replica replica = resources.add(new Replica(
            settings, peers, AeronLauncher.fatalErrorFilter(onFailure), onFailure));
        final EchoHandover handover = new EchoHandover(settings.member(), replica.elections().nominationDelay());
        final EchoService service = new EchoService(
            counters.counter("is_leader", "1 while this member leads"),
            counters.counter("leadership_term", "the current term"),
            handover);
        resources.add(new StatusPage(settings.status(), counters, replica::isInService))
            .command("/nominate", handover::nominate)
            .command("/elect", handover::elect)
            .start();
        replica.launch(service);
        return "echo";
    }

    @Override
    public void close()
    {
        resources.close();
    }
}
