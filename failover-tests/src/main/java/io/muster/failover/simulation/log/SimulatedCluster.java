package io.muster.failover.simulation.log;

import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RaiseFeatureLevelEncoder;
import io.muster.failover.simulation.runtime.SeededRandom;
import io.muster.failover.simulation.runtime.SimulatedNetwork;
import io.muster.failover.simulation.runtime.SimulationCounters;
import io.muster.failover.simulation.runtime.SimulationScheduler;
import io.muster.master.engine.Engine;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.outbound.OutboundCounters;
import io.muster.master.outbound.OutboundSettings;
import io.muster.node.status.Counters;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The three members of the simulated cluster, and the nodes that they can reach. */
public final class SimulatedCluster
{
    /** Number of replicas; two are a quorum. */
    public static final int MEMBERS = 3;
    /** The feature level of the last release, from which an upgrade begins. */
    public static final int RELEASED_LEVEL = FeatureLevel.NEWEST - 1;

    /** Member id for "none", such as an unknown leader. */
    public static final int NO_MEMBER = -1;

    static final OutboundSettings RELEASE = new OutboundSettings(500_000_000L, 50_000L, "", 1, 1);

    private static final long MS = 1_000_000L;
    /** The time of day at the virtual time 0. */
    public static final long EPOCH_MS = 1_700_000_000_000L;
    /** Creating counters is slow and their values are not used, so all simulations of a thread share theirs. */
    private static final ThreadLocal<OutboundCounters> COUNTERS =
        ThreadLocal.withInitial(() -> new OutboundCounters(new Counters()));

    private final LogSettings settings;
    private final SimulationScheduler schedule;
    private final SimulatedNetwork network;
    private final SimulationCounters simulationCounters;
    private final SeededRandom random;
    private final LogObserver observer;
    private final OutboundCounters counters = COUNTERS.get();
    private final List<SimulatedMember> members = new ArrayList<>();
    private final Map<Integer, NodeEndpoint> nodes = new TreeMap<>();
    private final long[] clockOffsetsMs = new long[MEMBERS];
    private final DirectBuffer firstEntry = raiseFeatureLevel(FeatureLevel.NEWEST);

    /** @param observer receives everything that invariants check. */
    public SimulatedCluster(
        final LogSettings settings,
        final SimulationScheduler schedule,
        final SimulatedNetwork network,
        final SimulationCounters simulationCounters,
        final SeededRandom random,
        final LogObserver observer)
    {
        this.settings = settings;
        this.schedule = schedule;
        this.network = network;
        this.simulationCounters = simulationCounters;
        this.random = random;
        this.observer = observer;
        // A new cluster begins at the newest level, so that the features of this build are in force.
        final LogEntry head = LogEntry.begin().next(0, EPOCH_MS, LogEntry.LogEntryKind.BATCH, firstEntry);
        for (int id = 0; id < MEMBERS; id++)
        {
            clockOffsetsMs[id] = random.between(-300, 300);
            members.add(new SimulatedMember(id, this, random.split(), head));
        }
    }

    /** Returns the message of an operator that raises the feature level. */
    public static DirectBuffer raiseFeatureLevel(final int level)
    {
        final UnsafeBuffer command =
            new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + RaiseFeatureLevelEncoder.BLOCK_LENGTH]);
        new RaiseFeatureLevelEncoder().wrapAndApplyHeader(command, 0, new MessageHeaderEncoder()).featureLevel(level);

        return command;
    }

    /** Lets the log begin at an earlier feature level, as during an upgrade. Call this before {@link #start}. */
    public void beginAt(final int level)
    {
        firstEntry.wrap(raiseFeatureLevel(level));
    }

    /** Starts all members. */
    public void start()
    {
        members.forEach((member) -> member.start(nowNs()));
    }

    /** Adds a node, to which replicas send events once it has registered. */
    public void add(final NodeEndpoint node)
    {
        nodes.put(node.nodeId(), node);
    }

    /** Restarts a member after a random delay. */
    public void restartLater(final SimulatedMember member)
    {
        schedule.schedule(random.between(50 * MS, 2_000 * MS), () -> restart(member));
    }

    /** Starts a member that is down. */
    public void restart(final SimulatedMember member)
    {
        if (!member.isUp())
        {
            member.start(nowNs());
        }
    }

    /** Elects a candidate at once if a majority can be reached in both directions and has no newer log. */
    void elect(final SimulatedMember candidate, final long nowNs)
    {
        long newTerm = candidate.term();
        final List<SimulatedMember> voters = new ArrayList<>();
        for (final SimulatedMember member : members)
        {
            final boolean isReachable = member == candidate ||
                !network.isDisconnected(candidate.address(), member.address()) &&
                !network.isDisconnected(member.address(), candidate.address());
            if (isReachable && member.mayVoteFor(candidate, nowNs))
            {
                voters.add(member);
                newTerm = Math.max(newTerm, member.term());
            }
        }
        if (voters.size() * 2 <= MEMBERS)
        {
            return;
        }
        for (final SimulatedMember voter : voters)
        {
            voter.vote(newTerm + 1, nowNs);
        }
        candidate.becomeLeader(newTerm + 1, nowNs);
        nodes.values().forEach((node) ->
            network.sendDatagram(candidate.address(), node, () -> node.onLeader(candidate.address())));
    }

    void claim(final int memberId, final long position, final long digest)
    {
        for (final SimulatedMember other : members)
        {
            if (other.address() != memberId)
            {
                network.sendDatagram(memberId, other, () -> other.onClaim(memberId, position, digest));
            }
        }
    }

    /** Sends LinkRefused. The message may not change afterwards. */
    void refuse(final int memberId, final int nodeId, final DirectBuffer message, final int length)
    {
        final NodeEndpoint node = nodes.get(nodeId);
        if (node != null)
        {
            network.sendDatagram(memberId, node, () -> node.onEgress(message, length));
        }
    }

    void answer(final int memberId, final int nodeId, final DirectBuffer result, final int length)
    {
        final NodeEndpoint node = nodes.get(nodeId);
        final byte[] copy = new byte[length];
        result.getBytes(0, copy);
        network.sendDatagram(memberId, node, () -> node.onAnswer(memberId, new UnsafeBuffer(copy), length));
    }

    /** Returns the member that leads in the highest term, or null. */
    public SimulatedMember leader()
    {
        SimulatedMember leader = null;
        for (final SimulatedMember member : members)
        {
            if (member.isLeader() && (leader == null || member.term() > leader.term()))
            {
                leader = member;
            }
        }
        return leader;
    }

    public List<SimulatedMember> members()
    {
        return members;
    }

    public Collection<NodeEndpoint> nodes()
    {
        return nodes.values();
    }

    /** Returns the node with an id, or null. */
    public NodeEndpoint node(final int nodeId)
    {
        return nodes.get(nodeId);
    }

    int[] peersOf(final int memberId)
    {
        return new int[]{ (memberId + 1) % MEMBERS, (memberId + 2) % MEMBERS };
    }

    Engine newEngine()
    {
        return new Engine(settings.engine(), random.any());
    }

    long timeMs(final int memberId, final long nowNs)
    {
        return EPOCH_MS + clockOffsetsMs[memberId] + nowNs / MS;
    }

    boolean isBackPressured(final int perMille)
    {
        return random.perMille(perMille);
    }

    int below(final int bound)
    {
        return random.below(bound);
    }

    long nowNs()
    {
        return schedule.nowNs();
    }

    public SimulatedNetwork network()
    {
        return network;
    }

    SimulationCounters simulationCounters()
    {
        return simulationCounters;
    }

    LogObserver observer()
    {
        return observer;
    }

    public LogSettings settings()
    {
        return settings;
    }

    OutboundCounters releaseCounters()
    {
        return counters;
    }
}
