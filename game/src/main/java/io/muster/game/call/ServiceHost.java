package io.muster.game.call;

import io.muster.codecs.CallFaultedDecoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.ServicesOfferedEncoder;
import io.muster.game.report.HostListener;
import io.muster.game.runner.CallEffect;
import io.muster.game.runner.CallResult;
import io.muster.game.runner.ServiceMethod;
import io.muster.game.runner.ServiceSet;
import io.muster.game.version.LoadedVersion;
import io.muster.game.version.VersionReports;
import io.muster.node.peer.LinkQuality;
import io.muster.node.time.RunClock;
import org.agrona.DirectBuffer;
import org.agrona.collections.IntHashSet;
import org.agrona.concurrent.MessageHandler;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Offers the services of this node to the world nodes, and runs their calls. Owned by the game agent's thread. */
public final class ServiceHost
{
    /** A run has its reply after this time, unless it lacks a processor. */
    static final long ANSWER_NS = TimeUnit.SECONDS.toNanos(2);

    private static final long CYCLE_NS_MAX = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long SCAN_NS = TimeUnit.MILLISECONDS.toNanos(50);
    /** Runs without a reply. A further run is dropped, and its world node repeats it. */
    private static final int RUNS_MAX = 4_096;

    /** An offer is lost until a world node is connected, so its repeats begin soon, and then slow down. */
    private static final long OFFER_NS_MIN = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long OFFER_NS_MAX = TimeUnit.SECONDS.toNanos(5);

    /** The least time between two equal crashes, which would otherwise push all others out of the list. */
    private static final long CRASH_NS = TimeUnit.SECONDS.toNanos(5);

    private final IntHashSet worldNodes = new IntHashSet();
    private final Map<RunId, PendingRun> pending = new LinkedHashMap<>();
    private final Queue<PendingRun> answered = new ConcurrentLinkedQueue<>();
    private final Map<LaneId, MethodLane> lanes = new LinkedHashMap<>();
    private final Map<String, Long> crashedNs = new HashMap<>();
    private final UnsafeBuffer view = new UnsafeBuffer(0, 0);
    private final ServicesOfferedEncoder offerFields = new ServicesOfferedEncoder();
    private final ServiceTools tools;
    private final VersionReports versions;
    private final HostListener reports;
    private final CallCapture capture;

    private List<LoadedVersion> offered;
    private byte[] offer;
    private long offerNs;
    private long offerPauseNs;
    private long nowNs;
    /** A clock that stands still while the process is paused, so that a pause fails no method. */
    private long runningNs;
    private long scannedNs;

    private record RunId(int nodeId, long requestId)
    {
    }

    /** Visitors cannot be told apart, so they must not take the threads of accounts. */
    private record LaneId(long version, String trigger, String name, boolean isOfVisitors)
    {
    }

    public ServiceHost(final ServiceTools tools, final VersionReports versions, final HostListener reports)
    {
        this.tools = tools;
        this.versions = versions;
        this.reports = reports;
        capture = new CallCapture(tools.capture());
    }

    public void onWorldNodeUp(final int nodeId)
    {
        worldNodes.add(nodeId);
        offered = null;
    }

    public void onNodeGone(final int nodeId)
    {
        worldNodes.remove(nodeId);
    }

    /** @param packet a well-formed RunCall. */
    public void onRunCall(final DirectBuffer packet, final int offset, final int length)
    {
        if (pending.size() == RUNS_MAX || versions.serving() == null)
        {
            return;
        }
        final byte[] message = new byte[length];
        packet.getBytes(offset, message);
        final PendingRun run = new PendingRun(message, runningNs, (it) ->
        {
            answered.add(it);
            tools.wake().run();
        });
        if (pending.putIfAbsent(new RunId(run.nodeId, run.requestId), run) != null)
        {
            return;
        }
        for (final LoadedVersion version : versions.serving())
        {
            final ServiceMethod method = servicesOf(version).find(run.input.trigger(), run.input.name());
            if (method != null && version.hold())
            {
                version.use();
                run.version = version;
                run.services = servicesOf(version);
                run.compareConfigs(versions.serving());
                lanes.computeIfAbsent(new LaneId(version.name, method.trigger(), method.name(), run.isOfVisitor()),
                    (same) -> new MethodLane(tools.threads())).add(run, runningNs);
                return;
            }
        }
        run.run();
    }

    private ServiceSet servicesOf(final LoadedVersion version)
    {
        return version.file() == null ? tools.builtIn() : version.services();
    }

    /** Lists a fault that a world node has found. That node limits the rate of equal faults. */
    public void on(final CallFaultedDecoder packet)
    {
        final String label = packet.label();
        final Throwable fault = new IllegalStateException(packet.code() + ": " + packet.detail());
        fault.setStackTrace(new StackTraceElement[0]);
        reports.onCallFailed(label, packet.callId(), fault);
    }

    /** Sends replies and offers. Allocates nothing without them. @return work done. */
    public int poll(final long cycleNs, final MessageHandler toNodes)
    {
        runningNs += Math.max(0, Math.min(cycleNs - nowNs, CYCLE_NS_MAX));
        nowNs = cycleNs;
        if (!pending.isEmpty() && runningNs - scannedNs >= SCAN_NS)
        {
            scan();
        }
        int work = 0;
        for (PendingRun run = answered.poll(); run != null; run = answered.poll(), work++)
        {
            reply(run, toNodes);
        }
        offer(toNodes);
        return work + capture.poll();
    }

    private void scan()
    {
        scannedNs = runningNs;
        final long answerNs = RunClock.INSTANCE.stretch(ANSWER_NS);
        for (final PendingRun run : pending.values())
        {
            if (runningNs - run.periodNs >= answerNs)
            {
                run.expire(runningNs);
            }
            // Offers show the world nodes that this node is alive, so they do not start a slow run on another node.
            if (runningNs - run.arrivalNs >= MethodLane.SLOW_NS && offerNs - nowNs > MethodLane.SLOW_NS)
            {
                offerNs = nowNs + MethodLane.SLOW_NS;
            }
        }
        lanes.values().forEach((it) -> it.poll(runningNs));
    }

    private void reply(final PendingRun run, final MessageHandler toNodes)
    {
        pending.remove(new RunId(run.nodeId, run.requestId));
        if (run.result != null)
        {
            // Stale data may be the cause of a failure, so the world node reads the account and runs the method again.
            if (run.isFromCopy && run.result.failure() != null && !run.isStopped())
            {
                run.result = new CallResult(RefusalCode.VERSION_CONFLICT.name(), "", List.of(), null);
                run.isRefused = true;
            }
            final byte[] reply = CallMessages.encode(tools.nodeId(),
                run.requestId, run.input.id(), run.version == null ? Keyword.NONE : run.version.name, run.result);
            view.wrap(reply);
            toNodes.onMessage(run.nodeId, view, 0, reply.length);
            if (!run.isRefused && run.result.effects().stream().noneMatch((it) -> it.kind() == CallEffect.Verb.WANT))
            {
                capture.add(run.input.id(), run.message);
                capture.add(run.input.id(), reply);
                if (!run.log.isEmpty())
                {
                    run.log.print(labelOf(run), run.input.account().id(), run.input.id());
                }
            }
            if (run.result.failure() != null)
            {
                report(labelOf(run), run);
            }
        }
        if (run.version != null)
        {
            run.version.release();
        }
    }

    private static String labelOf(final PendingRun run)
    {
        return run.services.find(run.input.trigger(), run.input.name()).label();
    }

    private void report(final String method, final PendingRun run)
    {
        final Throwable failure = run.result.failure();
        crashedNs.values().removeIf((it) -> nowNs - it >= CRASH_NS);
        if (crashedNs.putIfAbsent(method + failure.getClass() + Stream.of(failure.getStackTrace()).limit(3).toList(),
            nowNs) == null)
        {
            reports.onCallFailed(method, run.input.id(), failure);
        }
    }

    private void offer(final MessageHandler toNodes)
    {
        final List<LoadedVersion> serving = versions.serving();
        if (serving != offered && serving != null)
        {
            offered = serving;
            offer = CallMessages.encodeOffer(tools.nodeId(), serving.isEmpty() ? Keyword.NONE : serving.get(0).name,
                versions.servesCurrent(), serving.stream().flatMap((it) -> servicesOf(it).offered().stream()).toList());
            offerNs = nowNs;
            offerPauseNs = OFFER_NS_MIN;
        }
        if (serving != null && nowNs - offerNs >= 0)
        {
            offerNs = nowNs + offerPauseNs;
            offerPauseNs = Math.min(2 * offerPauseNs, OFFER_NS_MAX);
            lanes.values().removeIf((it) -> it.prune(runningNs));
            view.wrap(offer);
            offerFields.wrap(view, MessageHeaderEncoder.ENCODED_LENGTH).roundTripMs(LinkQuality.roundTripMs());
            for (final IntHashSet.IntIterator nodes = worldNodes.iterator(); nodes.hasNext();)
            {
                toNodes.onMessage(nodes.nextValue(), view, 0, offer.length);
            }
        }
    }
}
