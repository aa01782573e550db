package io.muster.failover.simulation.node;

import io.muster.codecs.CommandBatchEncoder;
import io.muster.codecs.CommandBatchEncoder.CommandsEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RegisterNodeEncoder;
import io.muster.codecs.frame.FrameSchema;
import io.muster.failover.simulation.log.NodeEndpoint;
import io.muster.failover.simulation.log.SimulatedCluster;
import io.muster.failover.simulation.log.SimulatedMember;
import io.muster.failover.simulation.runtime.SeededRandom;
import io.muster.failover.simulation.runtime.SimulatedFault;
import io.muster.failover.simulation.runtime.SimulationScheduler;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.link.ClusterRules;
import io.muster.node.link.Ingress;
import io.muster.node.link.LinkCounters;
import io.muster.node.link.LinkListener;
import io.muster.node.link.LinkProtocol;
import io.muster.node.link.NodeRegistration;
import io.muster.node.status.Counters;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A simulated node process: its real agents in one thread, and the real link over a simulated session with the cluster.
 * Subclasses create the agents, and connect them to the simulated network.
 */
public abstract class SimulatedNode extends NodeEndpoint
{
    private static final long MS = 1_000_000L;
    private static final long CONNECT_NS = 100 * MS;
    private static final long EPOCH_MS = 1_700_000_000_000L;
    private static final int FIRST_COMMAND = MessageHeaderEncoder.ENCODED_LENGTH + CommandBatchEncoder.BLOCK_LENGTH +
        CommandsEncoder.HEADER_SIZE + CommandsEncoder.sbeBlockLength() + CommandsEncoder.messageHeaderLength();
    private static final int BACK_PRESSURE_PER_MILLE = 5;
    private static final ThreadLocal<LinkCounters> COUNTERS =
        ThreadLocal.withInitial(() -> new LinkCounters(new Counters()));

    private final SimulationContext context;
    private final SeededRandom random;
    private final NodeRegistration registration;
    private final Ingress ingress = new ClusterIngress();
    private LinkProtocol link;
    private int leaderId;
    private long connectNs;
    /** The last time at which its member was the leader. */
    private long lastLeaderNs;
    private long clockLagMs;
    private boolean isStopDue;
    private boolean isStopping;
    private int installedLevel = FeatureLevel.NEWEST;
    private int runningLevel;
    private int backPressurePerMille = BACK_PRESSURE_PER_MILLE;

    SimulatedNode(
        final int nodeId, final SimulationContext context, final SeededRandom random,
        final NodeRegistration registration)
    {
        super(nodeId);
        this.context = context;
        this.random = random;
        this.registration = registration;
    }

    /** Starts the process. @param newClockLagMs by how much its clock is behind. */
    public final void start(final long newClockLagMs)
    {
        if (isUp())
        {
            return;
        }
        up(true);
        isStopDue = false;
        isStopping = false;
        leaderId = SimulatedCluster.NO_MEMBER;
        clockLagMs = newClockLagMs;
        runningLevel = installedLevel;
        startAgents();
    }

    /** Creates the agents, which call {@link #connect} once. */
    abstract void startAgents();

    /** Runs one duty cycle of each agent; one of them calls {@link #pollLink}. @return work done. */
    abstract int runAgents(long nowNs);

    /** Does what must precede an orderly stop. Returns false while the agents have to go on for that. */
    boolean prepareStop()
    {
        return true;
    }

    /** Closes the agents, as an orderly stop of the process does. */
    abstract void closeAgents();

    /** Discards the agents of a killed process. */
    abstract void onKilled();

    /** Creates the link for this run of the process. @param listener of the agent that owns the link. */
    final LinkProtocol connect(final LinkListener listener)
    {
        link = new LinkProtocol(
            SimulatedLinkSettings.of(nodeId()), registration, new ObservedEvents(listener), COUNTERS.get(), epochMs());
        return link;
    }

    /** Kills the process, which loses its state. */
    public final void kill()
    {
        if (isUp())
        {
            up(false);
            onKilled();
        }
    }

    /** Stops the process in order: it deregisters, ends, and starts again after a delay. */
    public final void stop()
    {
        isStopDue = isUp() && !isStopping;
        if (isStopDue && prepareStop())
        {
            isStopDue = false;
            isStopping = true;
            closeAgents();
            link.deregister();
        }
    }

    /** Gives the node the build of the last release. Call this before {@link #start}. */
    public final void beginWithRelease()
    {
        installedLevel = SimulatedCluster.RELEASED_LEVEL;
    }

    /** Restarts the process with a build that supports a feature level. */
    public final void install(final int featureLevel)
    {
        installedLevel = featureLevel;
        stop();
    }

    /** Sets the share of packets to other nodes that cannot be sent. */
    public final void backPressure(final int perMille)
    {
        backPressurePerMille = perMille;
    }

    /** Starts the stopped process after a delay. */
    public final void restartLater(final long nextClockLagMs)
    {
        context.schedule().schedule(random.between(20 * MS, 3_000 * MS), () -> start(nextClockLagMs));
    }

    @Override
    protected final int work(final long nowNs)
    {
        try
        {
            return run(nowNs);
        }
        catch (final CodedException ex)
        {
            if (ex.error() != ErrorCode.NODE_TOO_OLD || runningLevel == FeatureLevel.NEWEST)
            {
                throw ex;
            }
            // The process ends, and an operator installs the new build.
            context.counters().count(SimulatedFault.OLD_NODE_REFUSED);
            installedLevel = FeatureLevel.NEWEST;
            kill();
            restartLater(0);
            return 0;
        }
    }

    private int run(final long nowNs)
    {
        if (isStopDue)
        {
            stop();
        }
        if (!isStopping)
        {
            return runAgents(nowNs);
        }
        final int polled = pollLink(nowNs);
        if (link.isDeregistered())
        {
            kill();
            restartLater(0);
        }
        return polled;
    }

    /** Receives messages, then sends commands and heartbeats, as {@code MasterLink} does. @return work done. */
    final int pollLink(final long nowNs)
    {
        final int received = receive();
        if (leaderId == SimulatedCluster.NO_MEMBER && nowNs - connectNs >= CONNECT_NS)
        {
            connectNs = nowNs;
            connectToLeader(nowNs);
        }
        if (link.isStalled() || isLeaderless(nowNs))
        {
            leaderId = SimulatedCluster.NO_MEMBER;
        }
        return received + link.poll(nowNs, ingress);
    }

    /**
     * True if there has been no leader for too long. A member that loses leadership closes its ingress. The client then
     * waits for the news of a leader, which may be lost, and closes its session after {@code link.newLeaderTimeout}.
     */
    private boolean isLeaderless(final long nowNs)
    {
        if (leaderId == SimulatedCluster.NO_MEMBER || context.cluster().members().get(leaderId).isLeader())
        {
            lastLeaderNs = nowNs;
        }
        return nowNs - lastLeaderNs >= SimulatedLinkSettings.of(nodeId()).newLeaderTimeoutNs;
    }

    private void connectToLeader(final long nowNs)
    {
        final SimulatedMember leader = context.cluster().leader();
        if (leader != null && !context.cluster().network().isDisconnected(address(), leader.address()))
        {
            leaderId = leader.address();
            link.onNewLeader(nowNs);
        }
    }

    /** Sends a packet directly to another node. @return false if it could not be sent, and is lost. */
    final boolean offer(final int toNodeId, final DirectBuffer buffer, final int offset, final int length)
    {
        final NodeEndpoint to = context.cluster().node(toNodeId);
        if (to == null || random.perMille(backPressurePerMille))
        {
            return false;
        }
        final DirectBuffer packet = copyOf(buffer, offset, length);
        final long sentNs = context.schedule().nowNs();
        context.cluster().network().packet(address(), to, () ->
        {
            context.observer().onPacketReceived(nodeId(), toNodeId, packet, sentNs);
            to.onPacket(nodeId(), packet);
        });
        return true;
    }

    /** Sets the level of a registration, which is the first command of its batch. The real link knows one build. */
    private DirectBuffer withFeatureLevel(final UnsafeBuffer batch)
    {
        if (batch.capacity() > FIRST_COMMAND &&
            FrameSchema.templateId(batch, FIRST_COMMAND) == RegisterNodeEncoder.TEMPLATE_ID)
        {
            new RegisterNodeEncoder().wrap(batch, FIRST_COMMAND + MessageHeaderEncoder.ENCODED_LENGTH)
                .featureLevel(runningLevel);
        }
        return batch;
    }

    static DirectBuffer copyOf(final DirectBuffer buffer, final int offset, final int length)
    {
        final byte[] copy = new byte[length];
        buffer.getBytes(offset, copy);
        return new UnsafeBuffer(copy);
    }

    @Override
    protected final void onLeader(final int memberId)
    {
        leaderId = memberId;
        link.onNewLeader(context.schedule().nowNs());
    }

    @Override
    protected final void onEvents(final DirectBuffer batch, final int length)
    {
        link.onEventBatch(context.schedule().nowNs(), batch, 0, length);
    }

    @Override
    protected final void onEgress(final DirectBuffer message, final int length)
    {
        link.onEgress(context.schedule().nowNs(), message, 0, length);
    }

    /** Returns the epoch time by the clock of this process. */
    final long epochMs()
    {
        return EPOCH_MS + context.schedule().nowNs() / MS - clockLagMs;
    }

    final SimulationContext context()
    {
        return context;
    }

    final SimulationScheduler schedule()
    {
        return context.schedule();
    }

    final SeededRandom random()
    {
        return random;
    }

    final boolean isStopping()
    {
        return isStopping;
    }

    /** True if the node is registered with the master. */
    public final boolean isRegistered()
    {
        return isUp() && link.isRegistered();
    }

    /** Sets {@code node.region} before the start. Only session nodes and game nodes use it. */
    public void setRegion(final String region)
    {
    }

    @Override
    public String toString()
    {
        return "node " + nodeId() + (isUp() ? " is up, incarnation " + link.incarnation() +
            (link.isRegistered() ? " registered" : " refused " + link.lastRefusal()) + ", position " + link.position() +
            ", leader " + leaderId + (link.isStalled() ? ", stalled" : "") : " is down");
    }

    /** Passes events to the observer before the agent receives them. */
    private final class ObservedEvents implements LinkListener
    {
        private final LinkListener agent;

        private ObservedEvents(final LinkListener agent)
        {
            this.agent = agent;
        }

        @Override
        public long savedIncarnation()
        {
            return agent.savedIncarnation();
        }

        @Override
        public void onRegistered(final long leaseMs)
        {
            agent.onRegistered(leaseMs);
        }

        @Override
        public void onRules(final ClusterRules rules)
        {
            agent.onRules(rules);
        }

        @Override
        public void onEvent(final int templateId, final DirectBuffer buffer, final int offset, final int length)
        {
            context.observer().onDelivered(nodeId(), link.incarnation(), buffer, offset);
            agent.onEvent(templateId, buffer, offset, length);
        }

        @Override
        public void onDown(final RefusalCode code)
        {
            agent.onDown(code);
        }
    }

    /** The ingress of the cluster. */
    private final class ClusterIngress implements Ingress
    {
        @Override
        public int messageBytesMax()
        {
            return leaderId == SimulatedCluster.NO_MEMBER ? 0 : context.cluster().settings().datagramBytes();
        }

        @Override
        public boolean offer(final DirectBuffer buffer, final int offset, final int length)
        {
            final DirectBuffer batch = withFeatureLevel(new UnsafeBuffer(copyOf(buffer, offset, length)));
            final SimulatedMember member = context.cluster().members().get(leaderId);
            context.cluster().network().sendDatagram(address(), member, () -> member.onIngress(batch));
            return true;
        }
    }
}
