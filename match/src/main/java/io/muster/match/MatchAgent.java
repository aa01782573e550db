package io.muster.match;

import io.aeron.logbuffer.FragmentHandler;
import io.muster.codecs.BackfillSeatDecoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.LogTimeDecoder;
import io.muster.codecs.MatchCommandAppliedDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.NodeDrainingDecoder;
import io.muster.codecs.NodeGoneDecoder;
import io.muster.codecs.NodeKind;
import io.muster.codecs.NodeUpDecoder;
import io.muster.codecs.OfferTicketDecoder;
import io.muster.codecs.OwnerReadDecoder;
import io.muster.codecs.OwnerWrittenDecoder;
import io.muster.codecs.QueueChangedDecoder;
import io.muster.codecs.QueuePartDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.ResultsDecoder;
import io.muster.codecs.SamplesListedDecoder;
import io.muster.codecs.SlotsChangedDecoder;
import io.muster.codecs.WithdrawTicketDecoder;
import io.muster.codecs.frame.Flow;
import io.muster.codecs.frame.FrameSchema;
import io.muster.codecs.match.TicketClock;
import io.muster.match.language.QueueDefinition;
import io.muster.match.link.MatchBackend;
import io.muster.match.queue.MatchQueue;
import io.muster.match.queue.QueueHost;
import io.muster.match.queue.QueueRegistry;
import io.muster.match.queue.RangeLoad;
import io.muster.node.link.LinkListener;
import io.muster.node.status.Counters;
import org.agrona.DirectBuffer;
import org.agrona.collections.IntHashSet;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.NanoClock;

import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

import static io.muster.codecs.frame.MusterFrames.FRAMES;

/**
 * The duty cycle of a match node. It starts no thread and reads only the given clock, so a simulation can run it step
 * by step.
 */
public final class MatchAgent implements Agent, LinkListener
{
    private static final Flow PACKETS = Flow.of("session,world>match");
    private static final int TASKS_MAX = 64;

    public final QueueHost host;
    public final QueueRegistry queues;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final OfferTicketDecoder offerTicket = new OfferTicketDecoder();
    private final WithdrawTicketDecoder withdrawTicket = new WithdrawTicketDecoder();
    private final NodeUpDecoder nodeUp = new NodeUpDecoder();
    private final NodeGoneDecoder nodeGone = new NodeGoneDecoder();
    private final NodeDrainingDecoder nodeDraining = new NodeDrainingDecoder();
    private final QueueChangedDecoder queueChanged = new QueueChangedDecoder();
    private final QueuePartDecoder queuePart = new QueuePartDecoder();
    private final LogTimeDecoder logTime = new LogTimeDecoder();
    private final BackfillSeatDecoder backfillSeat = new BackfillSeatDecoder();
    private final ResultsDecoder results = new ResultsDecoder();
    private final MatchCommandAppliedDecoder applied = new MatchCommandAppliedDecoder();
    private final SlotsChangedDecoder slotsChanged = new SlotsChangedDecoder();
    private final OwnerReadDecoder ownerRead = new OwnerReadDecoder();
    private final OwnerWrittenDecoder ownerWritten = new OwnerWrittenDecoder();
    private final FragmentHandler packets = (buffer, offset, length, ignored) -> onPacket(buffer, offset, length);
    private final Queue<Runnable> tasks = new ArrayBlockingQueue<>(TASKS_MAX);
    private final Map<Long, QueueDefinition> initialQueues = new TreeMap<>();
    private final IntHashSet sessionNodes = new IntHashSet();
    private final IntHashSet worldNodes = new IntHashSet();
    private final TicketClock logClock = new TicketClock();
    private final NanoClock clock;
    private final MatchBackend backend;
    private final HeldMessages heldOffers;
    private final HeldMessages heldSeats;
    private MatchCounters counters;
    private long nowNs;
    private long passedNs;
    private long maintainedNs;
    private long requestedResultSeq;
    private boolean isReadingPaused;
    private int reportedLeft;

    /**
     * @param backendOf creates the backend for the listener of its link.
     * @param hostOf creates the services of the queues.
     */
    public MatchAgent(final NanoClock clock, final Function<LinkListener, MatchBackend> backendOf,
        final Function<MatchBackend, QueueHost> hostOf, final Counters counters, final Consumer<String> warnings)
    {
        this.clock = clock;
        this.counters = new MatchCounters(counters);
        backend = backendOf.apply(this);
        host = hostOf.apply(backend);
        queues = new QueueRegistry(host, warnings);
        heldOffers = new HeldMessages(host.accounts, (copy) -> on(offerTicket.wrapAndApplyHeader(copy, 0, header)));
        heldSeats = new HeldMessages(host.accounts, (copy) -> on(backfillSeat.wrapAndApplyHeader(copy, 0, header)));
        passedNs = clock.nanoTime();
        maintainedNs = passedNs;
    }

    /** Adds a queue that is created if the cluster never had it. Call this before the agent runs. */
    public void addInitialQueue(final long name, final QueueDefinition definition)
    {
        initialQueues.put(name, definition);
    }

    /**
     * Runs a task in the next duty cycle. Any thread may call this.
     *
     * @return false if too many wait.
     */
    boolean submit(final Runnable task)
    {
        return tasks.offer(task);
    }

    public boolean isRegistered()
    {
        return counters.registered.get() != 0;
    }

    @Override
    public int doWork()
    {
        nowNs = clock.nanoTime();
        host.nowMs = logClock.nowMs(nowNs);
        return host.commands.flush() + host.store.poll(nowNs) + backend.poll(nowNs, packets) + pollRatings() + pass() +
            maintain() + runTask();
    }

    private int pollRatings()
    {
        if (isReadingPaused && host.ratings.hasRoom())
        {
            requestResults();
        }
        return host.accounts.poll() + heldOffers.poll(nowNs) + heldSeats.poll(nowNs);
    }

    /** A pass with tickets counts as work, so that the link sends its matches before the thread sleeps. */
    private int pass()
    {
        if (nowNs - passedNs < host.settings.passNs)
        {
            return 0;
        }
        passedNs = nowNs;
        for (int i = 0; i < queues.all().size(); i++)
        {
            queues.all().get(i).pass();
        }
        counters.tickets.setRelease(host.members);
        counters.ratings.setRelease(host.ratings.count());
        return Math.min(1, host.members);
    }

    private int maintain()
    {
        if (nowNs - maintainedNs < TimeUnit.MILLISECONDS.toNanos(RangeLoad.INTERVAL_MS))
        {
            return 0;
        }
        maintainedNs = nowNs;
        int left = host.members;
        for (int i = 0; i < queues.all().size(); i++)
        {
            queues.all().get(i).maintain();
            left += queues.all().get(i).route.ranges.has(host.nodeId) ? 1 : 0;
        }
        if (counters.draining.get() != 0 && left != reportedLeft)
        {
            reportedLeft = left;
            host.commands.reportDrain(left);
        }
        return host.commands.flush();
    }

    private int runTask()
    {
        final Runnable task = tasks.poll();
        if (task != null)
        {
            task.run();
        }
        return task == null ? 0 : 1;
    }

    private void onPacket(final DirectBuffer buffer, final int offset, final int length)
    {
        if (FRAMES.check(PACKETS, buffer, offset, length) != RefusalCode.NONE)
        {
            counters.malformed.incrementRelease();
            return;
        }
        switch (FrameSchema.templateId(buffer, offset))
        {
            case OfferTicketDecoder.TEMPLATE_ID -> onOffer(buffer, offset, length);
            case WithdrawTicketDecoder.TEMPLATE_ID -> on(withdrawTicket.wrapAndApplyHeader(buffer, offset, header));
            case OwnerReadDecoder.TEMPLATE_ID -> host.store.on(ownerRead.wrapAndApplyHeader(buffer, offset, header));
            case OwnerWrittenDecoder.TEMPLATE_ID ->
                host.store.on(ownerWritten.wrapAndApplyHeader(buffer, offset, header));
            default -> counters.malformed.incrementRelease();
        }
    }

    /** If a ticket is withdrawn while it waits for its rating, its session node withdraws it again after the reply. */
    private void onOffer(final DirectBuffer buffer, final int offset, final int length)
    {
        final OfferTicketDecoder packet = offerTicket.wrapAndApplyHeader(buffer, offset, header);
        final MatchQueue queue = packet.accountId() > 0 ? queues.get(packet.queue()) : null;
        if (queue != null && !queue.isRenewal(packet) && awaitsRating(packet.queue(), packet.accountId()))
        {
            heldOffers.add(buffer, offset, length, packet.queue(), packet.accountId(), nowNs);
        }
        else
        {
            on(packet);
        }
    }

    private boolean awaitsRating(final long queue, final long accountId)
    {
        if (accountId <= 0)
        {
            return false;
        }
        host.accounts.load(queue, accountId);
        return host.accounts.isExpected(queue, accountId);
    }

    /** An offer gets no reply while this node and its sender know different versions, so it is repeated. */
    private void on(final OfferTicketDecoder packet)
    {
        final MatchQueue queue = queues.get(packet.queue());
        if (queue != null && queue.version == packet.queueVersion() && sessionNodes.contains(packet.nodeId()))
        {
            queue.on(packet);
        }
    }

    private void on(final WithdrawTicketDecoder packet)
    {
        if (queues.get(packet.queue()) != null)
        {
            queues.get(packet.queue()).on(packet);
        }
    }

    @Override
    public void onRegistered(final long leaseMs)
    {
        initialQueues.forEach((name, definition) -> host.commands.putQueue(name, 0, definition, (code) -> {}));
        requestResults();
    }

    @Override
    public void onDown(final RefusalCode code)
    {
        counters.registered.setRelease(0);
        counters.draining.setRelease(0);
        host.commands.clear();
        queues.clear();
        host.samples.clear();
        sessionNodes.forEachInt(backend::onSessionNodeGone);
        sessionNodes.clear();
        worldNodes.forEachInt(backend::onWorldNodeGone);
        worldNodes.clear();
        heldOffers.clear();
        heldSeats.clear();
        isReadingPaused = false;
    }

    @Override
    public void onEvent(final int templateId, final DirectBuffer buffer, final int offset, final int length)
    {
        switch (templateId)
        {
            case NodeUpDecoder.TEMPLATE_ID -> on(nodeUp.wrapAndApplyHeader(buffer, offset, header));
            case NodeGoneDecoder.TEMPLATE_ID -> on(nodeGone.wrapAndApplyHeader(buffer, offset, header));
            case NodeDrainingDecoder.TEMPLATE_ID -> on(nodeDraining.wrapAndApplyHeader(buffer, offset, header));
            case QueueChangedDecoder.TEMPLATE_ID -> queues.on(queueChanged.wrapAndApplyHeader(buffer, offset, header));
            case QueuePartDecoder.TEMPLATE_ID -> queues.on(queuePart.wrapAndApplyHeader(buffer, offset, header));
            case SamplesListedDecoder.TEMPLATE_ID ->
                host.samples.on(new SamplesListedDecoder().wrapAndApplyHeader(buffer, offset, header));
            case LogTimeDecoder.TEMPLATE_ID -> on(logTime.wrapAndApplyHeader(buffer, offset, header));
            case BackfillSeatDecoder.TEMPLATE_ID -> onSeat(buffer, offset, length);
            case SlotsChangedDecoder.TEMPLATE_ID -> on(slotsChanged.wrapAndApplyHeader(buffer, offset, header));
            case ResultsDecoder.TEMPLATE_ID -> on(results.wrapAndApplyHeader(buffer, offset, header));
            case MatchCommandAppliedDecoder.TEMPLATE_ID -> on(applied.wrapAndApplyHeader(buffer, offset, header));
            default -> counters.malformed.incrementRelease();
        }
    }

    private void on(final NodeUpDecoder event)
    {
        if (event.kind() == NodeKind.WORLD)
        {
            worldNodes.add(event.nodeId());
            backend.onWorldNodeUp(event.nodeId(), event.playEndpoint());
            return;
        }
        sessionNodes.add(event.nodeId());
        backend.onSessionNodeUp(event.nodeId(), event.playEndpoint());
    }

    private void on(final NodeGoneDecoder event)
    {
        if (worldNodes.remove(event.nodeId()))
        {
            backend.onWorldNodeGone(event.nodeId());
            return;
        }
        sessionNodes.remove(event.nodeId());
        backend.onSessionNodeGone(event.nodeId());
        queues.all().forEach((queue) -> queue.dropOrphans(event.nodeId()));
    }

    private void on(final NodeDrainingDecoder event)
    {
        counters.draining.setRelease(event.isDraining() == BooleanType.TRUE ? 1 : 0);
        reportedLeft = -1;
    }

    private void on(final LogTimeDecoder event)
    {
        logClock.onLogTime(event.nowMs(), nowNs);
        host.nowMs = logClock.nowMs(nowNs);
    }

    private void on(final SlotsChangedDecoder event)
    {
        host.accounts.onStore(event.storeId());
        host.store.on(event);
    }

    /** The events about running instances keep their order. */
    private void onSeat(final DirectBuffer buffer, final int offset, final int length)
    {
        final BackfillSeatDecoder event = backfillSeat.wrapAndApplyHeader(buffer, offset, header);
        if (awaitsRating(event.queue(), event.accountId()) || !heldSeats.isEmpty())
        {
            heldSeats.add(buffer, offset, length, event.queue(), event.accountId(), nowNs);
        }
        else
        {
            on(event);
        }
    }

    private void on(final BackfillSeatDecoder event)
    {
        if (queues.get(event.queue()) != null)
        {
            queues.get(event.queue()).on(event);
        }
    }

    private void on(final MatchCommandAppliedDecoder reply)
    {
        host.commands.onReply(reply.commandId(), reply.code());
        for (int i = 0; i < queues.all().size(); i++)
        {
            queues.all().get(i).on(reply);
        }
    }

    /** The node counts as registered once it has all results. By then its initial queues exist too. */
    private void on(final ResultsDecoder event)
    {
        host.ratings.on(event);
        counters.resultsMissed.setRelease(host.ratings.missed());
        if (host.ratings.resultSeq() == event.latestSeq())
        {
            counters.registered.setRelease(1);
            requestedResultSeq = -1;
        }
        else if (!host.ratings.hasRoom())
        {
            // Tickets do not wait for the end of an outage of the store.
            counters.registered.setRelease(1);
            isReadingPaused = true;
        }
        else if (host.ratings.resultSeq() != requestedResultSeq)
        {
            requestResults();
        }
    }

    private void requestResults()
    {
        isReadingPaused = false;
        requestedResultSeq = host.ratings.resultSeq();
        host.commands.readResults(requestedResultSeq);
    }

    @Override
    public void onClose()
    {
        backend.close();
    }

    @Override
    public String roleName()
    {
        return "match";
    }
}
