package io.muster.failover.simulation.fault;

import io.muster.codecs.BeginOperationEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.OperationKind;
import io.muster.codecs.RevokeKeysEncoder;
import io.muster.codecs.TargetKind;
import io.muster.failover.simulation.log.SimulatedCluster;
import io.muster.failover.simulation.log.SimulatedMember;
import io.muster.failover.simulation.node.LoadNode;
import io.muster.failover.simulation.node.SimulatedNode;
import io.muster.failover.simulation.operation.OperatorMessages;
import io.muster.failover.simulation.runtime.SeededRandom;
import io.muster.failover.simulation.runtime.SimulatedFault;
import io.muster.failover.simulation.runtime.SimulatedProcess;
import io.muster.failover.simulation.runtime.SimulationCounters;
import io.muster.failover.simulation.runtime.SimulationScheduler;
import io.muster.failover.simulation.scan.EngineScan;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.List;
import java.util.stream.IntStream;

/** Injects the faults of a plan, and ends each of them after a while. */
public final class FaultInjector
{
    private static final long MS = 1_000_000L;
    /** Ids whose keys are revoked, from 0 for all users. Later users keep their keys. */
    private static final int USER_IDS = 40;
    /** Operators and executors send several messages at the same time, since the lease of an executor is short. */
    private static final int OPERATOR_MESSAGES_MAX = 24;
    private static final long CANCEL_NS = 500 * MS;
    private static final int UNKNOWN_NODE_ID = 63;

    private final SimulationScheduler schedule;
    private final SimulatedCluster cluster;
    private final List<SimulatedNode> nodes;
    private final SimulationCounters counters;
    private final StaleTermScenario staleTerm;
    private final OperatorMessages operatorMessages;
    private long operations;
    private boolean isOver;

    public FaultInjector(
        final SimulationScheduler schedule, final SimulatedCluster cluster, final List<SimulatedNode> nodes,
            final SimulationCounters counters)
    {
        this.schedule = schedule;
        this.cluster = cluster;
        this.nodes = nodes;
        this.counters = counters;
        staleTerm = new StaleTermScenario(schedule, cluster);
        // The load generator does not report the progress of a drain.
        final IntStream nodeIds =
            nodes.stream().filter((node) -> !(node instanceof LoadNode)).mapToInt(SimulatedNode::nodeId);
        operatorMessages = new OperatorMessages(IntStream.concat(nodeIds, IntStream.of(UNKNOWN_NODE_ID)).toArray());
    }

    /** Injects the fault of a step. */
    public void inject(final SimulationPlan.PlannedStep step)
    {
        if (isOver)
        {
            return;
        }
        final SimulatedMember member = cluster.members().get(step.who() % SimulatedCluster.MEMBERS);
        final SimulatedNode node = nodes.get(step.who() % nodes.size());
        final long forNs = 20 * MS + step.roll() % (1_500 * MS);
        counters.event();
        final boolean isDone = switch (step.fault())
        {
            case KILL_LEADER -> kill(cluster.leader());
            case KILL_STANDBY -> !member.isLeader() && kill(member);
            case PAUSE_REPLICA -> pause(member, forNs);
            case CUT_REPLICA -> cutReplica(member, forNs);
            case CUT_ONE_WAY -> cutOneWay(member.address(), (member.address() + 1 + step.roll() % 2) % 3, forNs);
            case STALE_TERM -> !isAnyDoubted() && staleTerm.begin();
            case FLIP -> flip(member);
            case LOSE_SNAPSHOT -> loseSnapshot(member);
            case SNAPSHOT -> snapshot();
            case PAUSE_NODE -> pause(node, 1_000 * MS + 2 * forNs);
            case RESTART_NODE -> restart(node, 0);
            case SET_BACK_NODE -> restart(node, step.roll() % 100_000);
            case DEAFEN_NODE -> blockIncoming(node, 4 * forNs);
            case CUT_NODE -> cutNode(node, member, forNs);
            case STOP_NODE -> stop(node);
            case CUT_PLAY -> cutPlay(node, nodes.get(step.roll() % nodes.size()), forNs);
            case OPERATE -> operate(step.roll());
            case REVOKE_KEYS -> revokeKeys(step.roll() % USER_IDS);
            case KICK_USER -> kickUser(step.roll() % USER_IDS);
            default -> false;
        };
        if (isDone && step.fault() != SimulatedFault.FLIP)
        {
            counters.count(step.fault());
        }
    }

    private boolean kill(final SimulatedMember member)
    {
        if (member == null || !member.isUp())
        {
            return false;
        }
        member.kill();
        cluster.restartLater(member);
        return true;
    }

    private boolean pause(final SimulatedProcess process, final long forNs)
    {
        process.pauseUntil(schedule.nowNs() + forNs);
        return process.isUp();
    }

    private boolean cutReplica(final SimulatedMember member, final long forNs)
    {
        for (final SimulatedMember other : cluster.members())
        {
            if (other != member)
            {
                cutOneWay(member.address(), other.address(), forNs);
                cutOneWay(other.address(), member.address(), forNs);
            }
        }
        return true;
    }

    private boolean cutOneWay(final int from, final int to, final long forNs)
    {
        cluster.network().disconnect(from, to);
        schedule.schedule(forNs, () -> cluster.network().reconnect(from, to));
        return true;
    }

    /** Corrupts one replica at a time: two equal wrong states would win, and of three different ones none is right. */
    private boolean flip(final SimulatedMember member)
    {
        final boolean isAllowed = !staleTerm.isRunning() && isEachSound();
        if (isAllowed)
        {
            member.corruptNextBatch();
        }
        return isAllowed;
    }

    private boolean isAnyDoubted()
    {
        return cluster.members().stream().anyMatch(
            (member) -> member.isUp() && member.replica().isOrWillBeSuspect());
    }

    /**
     * True if no state is suspect, and none will be: no replica has applied an entry that the leader's log has lost.
     */
    private boolean isEachSound()
    {
        final SimulatedMember leader = cluster.leader();
        return leader != null && !isAnyDoubted() && cluster.members().stream().allMatch(
            (member) -> member.isUp() && leader.head().isDescendantOf(member.replica().applied()));
    }

    private boolean loseSnapshot(final SimulatedMember member)
    {
        if (!kill(member))
        {
            return false;
        }
        member.loseSnapshot();
        return true;
    }

    private boolean snapshot()
    {
        final SimulatedMember leader = cluster.leader();
        if (leader != null)
        {
            leader.requestSnapshot();
        }
        return leader != null;
    }

    /** An operator sends the command to the leader. */
    private boolean revokeKeys(final long userId)
    {
        final SimulatedMember leader = cluster.leader();
        if (leader != null)
        {
            final UnsafeBuffer command =
                new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + RevokeKeysEncoder.BLOCK_LENGTH]);
            new RevokeKeysEncoder().wrapAndApplyHeader(command, 0, new MessageHeaderEncoder()).userId(userId);
            leader.onIngress(command);
        }
        return leader != null;
    }

    private boolean kickUser(final long userId)
    {
        final SimulatedMember leader = cluster.leader();
        if (leader != null)
        {
            final ExpandableArrayBuffer command = new ExpandableArrayBuffer();
            final BeginOperationEncoder request = new BeginOperationEncoder()
                .wrapAndApplyHeader(command, 0, new MessageHeaderEncoder())
                .operationKey(++operations)
                .target(userId)
                .timeoutMs(1)
                .kind(OperationKind.KICK)
                .targetKind(TargetKind.USER)
                .requestedBy("")
                .reason("")
                .parameters("");
            leader.onIngress(
                new UnsafeBuffer(command, 0, MessageHeaderEncoder.ENCODED_LENGTH + request.encodedLength()));
        }
        return leader != null;
    }

    /** Snapshots of an older build have no operations. */
    private boolean operate(final int roll)
    {
        final SimulatedMember leader = cluster.leader();
        final boolean isPossible = leader != null && !cluster.settings().isOlderBuild();
        if (isPossible)
        {
            final SeededRandom random = new SeededRandom(roll);
            for (int i = random.below(OPERATOR_MESSAGES_MAX); i >= 0; i--)
            {
                leader.onIngress(operatorMessages.next(random));
            }
        }
        return isPossible;
    }

    private boolean restart(final SimulatedNode node, final long setBackMs)
    {
        final boolean wasUp = node.isUp();
        node.kill();
        node.restartLater(setBackMs);
        return wasUp;
    }

    private boolean blockIncoming(final SimulatedNode node, final long forNs)
    {
        for (final SimulatedMember member : cluster.members())
        {
            cutOneWay(member.address(), node.address(), forNs);
        }
        return node.isUp();
    }

    private boolean cutNode(final SimulatedNode node, final SimulatedMember member, final long forNs)
    {
        cutOneWay(member.address(), node.address(), forNs);
        return cutOneWay(node.address(), member.address(), forNs);
    }

    private boolean cutPlay(final SimulatedNode one, final SimulatedNode other, final long forNs)
    {
        cutOneWay(one.address(), other.address(), forNs);
        return cutOneWay(other.address(), one.address(), forNs) && one != other;
    }

    private boolean stop(final SimulatedNode node)
    {
        final boolean wasUp = node.isUp();
        node.stop();
        return wasUp;
    }

    /** Ends all faults; no more are injected. */
    public void heal()
    {
        isOver = true;
        staleTerm.end();
        cluster.network().reconnectAll();
        for (final SimulatedMember member : cluster.members())
        {
            member.pauseUntil(0);
            cluster.restart(member);
        }
        for (final SimulatedNode node : nodes)
        {
            node.pauseUntil(0);
            node.start(0);
        }
        cancelDrains();
    }

    /** Opens the drained nodes again. A leader may lose the request, so it is repeated. */
    private void cancelDrains()
    {
        final SimulatedMember leader = cluster.leader();
        if (leader != null && !cluster.settings().isOlderBuild())
        {
            new EngineScan(leader.replica().engine()).operations().stream()
                .filter((operation) -> operation.kind().equals("drain") && !operation.isCancelled())
                .forEach((drain) -> leader.onIngress(operatorMessages.cancel(drain.id())));
        }
        schedule.schedule(CANCEL_NS, this::cancelDrains);
    }
}
