package io.muster.node.link;

import io.muster.codecs.CommandsAppliedDecoder;
import io.muster.codecs.CommandsHeldDecoder;
import io.muster.codecs.CommandsWantedDecoder;
import io.muster.codecs.DeregisterNodeEncoder;
import io.muster.codecs.LeaderTermDecoder;
import io.muster.codecs.LinkRefusedDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.NodeDownDecoder;
import io.muster.codecs.NodeRegisteredDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RulesChangedDecoder;
import io.muster.codecs.frame.Flow;
import io.muster.codecs.frame.FrameSchema;
import io.muster.node.metrics.CommandLatency;
import io.muster.node.time.RunClock;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

import java.util.concurrent.TimeUnit;
import java.util.function.ObjLongConsumer;

import static io.muster.codecs.frame.MusterFrames.FRAMES;

/**
 * The protocol of the link, without any I/O; see docs/internals/log-and-link.md. It decides when an
 * incarnation starts and ends, which commands are sent, and which events the node receives.
 * <p>
 * Time is a parameter in nanoseconds with any origin, so a simulation can run it. Owned by one thread. Allocates
 * nothing in the steady state.
 */
public final class LinkProtocol
{
    /** Maximum length of a command, header included: it must fit into one datagram with the smallest MTU. */
    public static final int COMMAND_BYTES_MAX = 1024;

    private static final Flow RECEIVED = Flow.of("master>node");
    private static final long NO_INCARNATION = 0;
    /** A new leader is reported in two ways: by itself and by the cluster. This is the time limit for the second. */
    private static final long SECOND_REPORT_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long LATE_NS = TimeUnit.SECONDS.toNanos(1);

    private enum State
    {
        /** The next registration is not due yet. */
        DOWN,
        /** {@code RegisterNode} was sent; no other command is accepted. */
        REGISTERING,
        /** The node is registered. */
        REGISTERED,
        /** {@code DeregisterNode} was sent; events are acknowledged, but not passed on. */
        DEREGISTERING,
        /** The node is deregistered, or was never registered. */
        DEREGISTERED
    }

    private final int nodeId;
    private final NodeRegistration registration;
    private final LinkListener listener;
    private final LinkCounters counters;
    private final IncarnationScheduler incarnations;
    private final CommandSender commands;
    private final CommandLatency latency;
    private final EventReceiver events;
    private final EventReceiver.EventConsumer consumer = new EventDispatcher();

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final NodeRegisteredDecoder nodeRegistered = new NodeRegisteredDecoder();
    private final RulesChangedDecoder rulesChanged = new RulesChangedDecoder();
    private final CommandsWantedDecoder commandsWanted = new CommandsWantedDecoder();
    private final CommandsHeldDecoder commandsHeld = new CommandsHeldDecoder();
    private final NodeDownDecoder nodeDown = new NodeDownDecoder();
    private final LinkRefusedDecoder linkRefused = new LinkRefusedDecoder();
    private final LeaderTermDecoder leaderTerm = new LeaderTermDecoder();

    private State state = State.DOWN;
    private boolean staysRegistered;
    private RefusalCode lastRefusal = RefusalCode.NONE;
    /** The time at which the current batch was received. */
    private long takenNs;
    /** The latest term that a leader has reported itself, and the time of that report. */
    private long leadershipTermId = -1;
    private long leadershipTermNs;

    /** @param startMs epoch time of the start, which is the minimum number of the first incarnation. */
    public LinkProtocol(
        final LinkSettings settings,
        final NodeRegistration registration,
        final LinkListener listener,
        final LinkCounters counters,
        final long startMs)
    {
        this.nodeId = settings.nodeId;
        this.registration = registration;
        this.listener = listener;
        this.counters = counters;
        incarnations = new IncarnationScheduler(startMs, settings.backOffMaxNs);
        commands = new CommandSender(settings, counters);
        latency = new CommandLatency(counters.latency);
        events = new EventReceiver(nodeId);
    }

    /**
     * Starts a new incarnation if one is due, and sends batches.
     *
     * @return batches sent.
     * @throws io.muster.node.error.CodedException NODE_ID_TAKEN if another running process has the same node id.
     */
    public int poll(final long nowNs, final Ingress ingress)
    {
        incarnations.checkAccepted();
        if (state == State.DOWN && incarnations.isDue(nowNs))
        {
            register();
        }
        latency.onSent(nowNs, commands.lastSeq());
        if (state == State.DOWN || state == State.DEREGISTERED || ingress.messageBytesMax() == 0)
        {
            return 0;
        }

        final int batches = commands.poll(nowNs, ingress, events.receivedSeq());
        // The master refuses batches of unknown nodes, so heartbeats start after the registration.
        final boolean isHeartbeatDue = batches == 0 && state != State.REGISTERING;
        return isHeartbeatDue ? commands.heartbeat(nowNs, ingress, events.receivedSeq()) : batches;
    }

    /** Sends the heartbeat of an idle node now, if it would be due within a time. */
    void heartbeatEarly(final long nowNs, final Ingress ingress, final long withinNs)
    {
        if (isRegistered() && ingress.messageBytesMax() != 0)
        {
            commands.heartbeatEarly(nowNs, ingress, events.receivedSeq(), withinNs);
        }
    }

    /**
     * Appends a command, header first, to the window.
     *
     * @return false if the window is full, or this incarnation is not registered.
     */
    public boolean send(final DirectBuffer buffer, final int offset, final int length)
    {
        if (length > COMMAND_BYTES_MAX || length < MessageHeaderDecoder.ENCODED_LENGTH)
        {
            throw new IllegalArgumentException("a command has 8 to " + COMMAND_BYTES_MAX + " bytes, not " + length);
        }
        if (state != State.REGISTERED)
        {
            return false;
        }
        if (!commands.append(buffer, offset, length))
        {
            counters.windowFull.incrementRelease();
            return false;
        }
        counters.commands.count(FrameSchema.templateId(buffer, offset));
        return true;
    }

    /** Receives a datagram of the event stream. */
    public void onEventBatch(final long nowNs, final DirectBuffer buffer, final int offset, final int length)
    {
        takenNs = nowNs;
        if (isLeaderTerm(buffer, offset, length))
        {
            onLeaderTerm(nowNs, leaderTerm.wrapAndApplyHeader(buffer, offset, header));
            return;
        }
        switch (events.onBatch(buffer, offset, length, commands.lastSeq(), consumer))
        {
            case ACCEPTED -> commands.requestAck(nowNs, length);
            case DUPLICATE ->
            {
                counters.batchesDuplicate.incrementRelease();
                commands.requestAck(nowNs, length);
            }
            case POSTPONED -> counters.batchesPostponed.incrementRelease();
            case GAP -> counters.batchesAfterGap.incrementRelease();
            case OTHER_INCARNATION -> counters.batchesOfOtherIncarnation.incrementRelease();
            default -> counters.batchesMalformed.incrementRelease();
        }
        counters.position.setRelease(events.position());
    }

    private static boolean isLeaderTerm(final DirectBuffer buffer, final int offset, final int length)
    {
        return FRAMES.check(RECEIVED, buffer, offset, length) == RefusalCode.NONE &&
            FrameSchema.templateId(buffer, offset) == LeaderTermDecoder.TEMPLATE_ID;
    }

    private void onLeaderTerm(final long nowNs, final LeaderTermDecoder message)
    {
        if (message.nodeId() == nodeId && message.leadershipTermId() > leadershipTermId)
        {
            leadershipTermId = message.leadershipTermId();
            leadershipTermNs = nowNs;
        }
    }

    /** Receives a message of the cluster's egress. Only {@code LinkRefused} concerns the link. */
    public void onEgress(final long nowNs, final DirectBuffer buffer, final int offset, final int length)
    {
        if (FRAMES.check(RECEIVED, buffer, offset, length) != RefusalCode.NONE ||
            FrameSchema.templateId(buffer, offset) != LinkRefusedDecoder.TEMPLATE_ID)
        {
            return;
        }

        linkRefused.wrapAndApplyHeader(buffer, offset, header);
        if (linkRefused.nodeId() == nodeId && linkRefused.incarnation() == incarnations.current())
        {
            incarnations.onRefused(nowNs, linkRefused, RunClock.INSTANCE.isStarved());
            end(nowNs, linkRefused.code());
        }
    }

    /** True while a command has waited for the master for a second or more. */
    public boolean isMasterLate(final long nowNs)
    {
        return latency.waitedNs(nowNs) >= LATE_NS;
    }

    /** Handles a new leader or a new cluster session, since batches in flight may be lost. */
    public void onNewLeader(final long nowNs)
    {
        commands.onNewLeader(nowNs);
    }

    /**
     * True if commands were sent again several times and none was applied. The cluster may have closed our session
     * without our noticing it, so a new session is needed.
     */
    public boolean isStalled()
    {
        return commands.isStalled();
    }

    /**
     * True if a leader reported its term a while ago, but the cluster did not report that leader to our session. The
     * session ended with the previous leader, and everything that is sent in it is dropped.
     *
     * @param sessionTermId the term that the session knows.
     */
    boolean isSessionStale(final long nowNs, final long sessionTermId)
    {
        return leadershipTermId > sessionTermId && nowNs - leadershipTermNs >= SECOND_REPORT_NS;
    }

    /** Returns the latest term that a leader has reported itself, or -1. */
    long leadershipTermId()
    {
        return leadershipTermId;
    }

    /** Makes {@link #deregister} only deliver the remaining commands, so that the master keeps the node's instances. */
    public void stayRegistered()
    {
        staysRegistered = true;
    }

    /** Returns the number of the last command that was sent. */
    public long lastCommandSeq()
    {
        return commands.lastSeq();
    }

    /** True if the master has applied the command with a number. */
    public boolean isApplied(final long commandSeq)
    {
        return commandSeq <= commands.appliedSeq();
    }

    /** Passes the commands that are not known to be applied to a visitor, each as a whole buffer with its number. */
    public void visitUnapplied(final ObjLongConsumer<DirectBuffer> visitor)
    {
        commands.visitUnapplied(visitor);
    }

    /** Deregisters the node. Call {@link #poll} afterwards until {@link #isDeregistered}. */
    public void deregister()
    {
        if (state != State.REGISTERED || staysRegistered)
        {
            become(state == State.REGISTERED ? State.DEREGISTERING : State.DEREGISTERED);
            return;
        }

        final ExpandableArrayBuffer command = new ExpandableArrayBuffer();
        final DeregisterNodeEncoder deregisterNode =
            new DeregisterNodeEncoder().wrapAndApplyHeader(command, 0, new MessageHeaderEncoder()).reserved(0);
        final int length = MessageHeaderEncoder.ENCODED_LENGTH + deregisterNode.encodedLength();
        become(commands.append(command, 0, length) ? State.DEREGISTERING : State.DEREGISTERED);
    }

    public boolean isDeregistered()
    {
        return state == State.DEREGISTERED || state == State.DEREGISTERING && staysRegistered && commands.isEmpty();
    }

    public boolean isRegistered()
    {
        return state == State.REGISTERED;
    }

    /** Returns the reason for the end of the last incarnation, or {@code NONE}. */
    public RefusalCode lastRefusal()
    {
        return lastRefusal;
    }

    /** Returns the number of this incarnation. */
    public long incarnation()
    {
        return incarnations.current();
    }

    /** Returns the highest log position seen in events. */
    public long position()
    {
        return events.position();
    }

    private void register()
    {
        final long incarnation = incarnations.begin();
        events.reset(incarnation);
        commands.reset(incarnation);
        latency.reset();
        counters.incarnations.incrementRelease();

        final ExpandableArrayBuffer command = new ExpandableArrayBuffer();
        if (!commands.append(command, 0, registration.encode(command, 0, listener.savedIncarnation())))
        {
            throw new IllegalStateException("the registration does not fit into the window");
        }
        become(State.REGISTERING);
    }

    private void end(final long nowNs, final RefusalCode code)
    {
        if (state == State.DOWN || state == State.DEREGISTERED)
        {
            return;
        }

        final State ended = state;
        lastRefusal = code;
        counters.refusals.incrementRelease();
        incarnations.onEnded(nowNs);
        commands.reset(NO_INCARNATION);
        events.reset(NO_INCARNATION);
        become(ended == State.DEREGISTERING ? State.DEREGISTERED : State.DOWN);
        if (ended == State.REGISTERED)
        {
            listener.onDown(code);
        }
    }

    private void become(final State next)
    {
        state = next;
        counters.registered.setRelease(next == State.REGISTERED ? 1 : 0);
    }

    /**
     * The listener learns nothing of a cluster that is too old, and so changes no stored data. The node does not
     * deregister either, since the master would then drop the saved games that a node of its own release can resume.
     */
    private void on(final NodeRegisteredDecoder event)
    {
        final int level =
            event.featureLevel() == NodeRegisteredDecoder.featureLevelNullValue() ? 0 : event.featureLevel();
        if (incarnations.refusesLevel(level))
        {
            end(takenNs, RefusalCode.BUILD_TOO_OLD);
        }
        else if (state == State.REGISTERING)
        {
            incarnations.onRegistered(takenNs);
            commands.onLease(TimeUnit.MILLISECONDS.toNanos(event.leaseMs()));
            become(State.REGISTERED);
            onRules(level);
            listener.onRegistered(event.leaseMs());
        }
    }

    private void on(final RulesChangedDecoder event)
    {
        onRules(event.featureLevel());
    }

    private void onRules(final int level)
    {
        counters.featureLevel.set(level);
        listener.onRules(new ClusterRules(level));
    }

    private void on(final CommandsHeldDecoder event)
    {
        commands.hold(takenNs + TimeUnit.MILLISECONDS.toNanos(event.retryMs()), event.commandSeq());
    }

    /** Handles events that concern the link, and passes the others to the node. */
    private final class EventDispatcher implements EventReceiver.EventConsumer
    {
        @Override
        public void onApplied(final long appliedCommandSeq)
        {
            commands.onApplied(takenNs, appliedCommandSeq);
            latency.onApplied(takenNs, appliedCommandSeq);
        }

        @Override
        public boolean hasRoom()
        {
            return listener.hasRoom();
        }

        @Override
        public void onEvent(final int templateId, final DirectBuffer buffer, final int offset, final int length)
        {
            counters.eventsReceived.incrementRelease();
            switch (templateId)
            {
                case NodeRegisteredDecoder.TEMPLATE_ID ->
                    on(nodeRegistered.wrapAndApplyHeader(buffer, offset, header));
                case RulesChangedDecoder.TEMPLATE_ID -> on(rulesChanged.wrapAndApplyHeader(buffer, offset, header));
                case CommandsAppliedDecoder.TEMPLATE_ID ->
                {
                    // The batch itself contains this number.
                }
                case CommandsWantedDecoder.TEMPLATE_ID -> commands.resendFrom(
                    takenNs, commandsWanted.wrapAndApplyHeader(buffer, offset, header).commandSeq());
                case CommandsHeldDecoder.TEMPLATE_ID -> on(commandsHeld.wrapAndApplyHeader(buffer, offset, header));
                case NodeDownDecoder.TEMPLATE_ID ->
                    end(takenNs, nodeDown.wrapAndApplyHeader(buffer, offset, header).code());
                default -> show(templateId, buffer, offset, length);
            }
        }

        private void show(final int templateId, final DirectBuffer buffer, final int offset, final int length)
        {
            if (state == State.REGISTERED)
            {
                listener.onEvent(templateId, buffer, offset, length);
            }
        }
    }
}
