package io.muster.benchmarks.match;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.management.ThreadMXBean;
import io.aeron.logbuffer.FragmentHandler;
import io.muster.codecs.BooleanType;
import io.muster.codecs.CommandPartDecoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.MatchCommandAppliedDecoder;
import io.muster.codecs.MatchCommandAppliedEncoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.OfferTicketDecoder;
import io.muster.codecs.OfferTicketEncoder;
import io.muster.codecs.PlaceMatchDecoder;
import io.muster.codecs.QueueState;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.match.QueueRoute;
import io.muster.console.command.WarmUp;
import io.muster.match.link.MatchBackend;
import io.muster.match.queue.MatchQueue;
import io.muster.match.queue.MatchSettings;
import io.muster.match.queue.QueueHost;
import io.muster.match.queue.QueueInspector;
import io.muster.match.queue.RangeLoad;
import io.muster.match.rating.RatingBook;
import io.muster.match.rating.RatingStore;
import io.muster.node.capture.Capture;
import io.muster.node.settings.Settings;
import io.muster.node.status.Counters;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.collections.LongArrayList;
import org.agrona.concurrent.UnsafeBuffer;

import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.Map;

/**
 * Drives the queue of a match node from OfferTicket to PlaceMatch and its reply, with a driven clock and without a
 * network. A stand-in for the master places every match.
 */
final class QueueBenchmark implements MatchBackend
{
    private static final int TICKETS_PER_PASS = 1_000;
    private static final int PASS_MS = 50;
    private static final int ROUNDS = 9;
    private static final int WARM_UP_S = 10;
    private static final ThreadMXBean THREADS = (ThreadMXBean)ManagementFactory.getThreadMXBean();

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[2_048]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final MessageHeaderDecoder headerDecoder = new MessageHeaderDecoder();
    private final OfferTicketEncoder offer = new OfferTicketEncoder();
    private final OfferTicketDecoder offered = new OfferTicketDecoder();
    private final MatchCommandAppliedEncoder reply = new MatchCommandAppliedEncoder();
    private final MatchCommandAppliedDecoder replied = new MatchCommandAppliedDecoder();
    private final PlaceMatchDecoder command = new PlaceMatchDecoder();
    private final CommandPartDecoder part = new CommandPartDecoder();
    /** A match of ten players with their attributes is too long for one command. */
    private final ExpandableArrayBuffer parts = new ExpandableArrayBuffer();
    private final LongArrayList placing = new LongArrayList();
    private final QueueRoute route = new QueueRoute();
    private final TicketWorkload workload;
    private final QueueHost host;
    private MatchQueue queue;
    private int partsLength;
    private long userId;
    private long players;
    private double allocatedPerTicket;

    QueueBenchmark(final TicketWorkload workload)
    {
        this.workload = workload;
        final MatchSettings settings = new MatchSettings(Settings.of(null, Map.of("match.ticketsMax", "50000000")));
        host = new QueueHost(1, settings, this, new RatingBook(RatingStore.NONE, settings.teamRating),
            Capture.DISABLED.createRing(), new Counters());
        route.queue = Keyword.of("bench");
        route.state = QueueState.OPEN;
        queue = new MatchQueue(host, route, 1, TicketWorkload.definition(workload.name));
    }

    /** Lets tickets wait in a paused queue, and measures the heap. */
    ObjectNode hold(final int tickets, final ObjectNode json)
    {
        route.state = QueueState.PAUSED;
        final long before = heapBytes();
        for (int i = 1; i <= tickets; i++)
        {
            offer();
            if (i % (tickets / 10) == 0)
            {
                queue.pass();
            }
        }
        return json.put("bytesPerTicket", (heapBytes() - before) / tickets).put("ticketsWaiting",
            new QueueInspector(queue).status().get("ticketsWaiting").asLong());
    }

    private static long heapBytes()
    {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }

    /** Measures 20,000 tickets for each second of the driven clock, as fast as one thread can. */
    void stream(final ObjectNode json)
    {
        new WarmUp(3, WARM_UP_S).run(this::round);
        final double[] rates = new double[ROUNDS];
        final double[] allocated = new double[ROUNDS];
        for (int i = 0; i < ROUNDS; i++)
        {
            rates[i] = round();
            allocated[i] = allocatedPerTicket;
        }
        Arrays.sort(rates);
        Arrays.sort(allocated);
        json.put("playersMatchedPerSecond", Math.round(rates[ROUNDS / 2])).put("matchesPerSecond",
            Math.round(rates[ROUNDS / 2] / queue.definition.rules.playersMax())).put("bytesAllocatedPerTicket",
            allocated[ROUNDS / 2]).setAll(
                new QueueInspector(queue).status()
                    .retain("waitP50Ms", "waitP99Ms", "quality", "expectedWaitErrorP50Ms"));
    }

    /** Offers each ticket of the workload once. Returns the players matched a second. */
    double round()
    {
        final long playersBefore = players;
        final long bytesBefore = THREADS.getCurrentThreadAllocatedBytes();
        final long startNs = System.nanoTime();
        for (int i = 0; i < workload.attributes.length; i++)
        {
            host.nowMs = userId * PASS_MS / TICKETS_PER_PASS;
            offer();
            if (userId % TICKETS_PER_PASS == 0)
            {
                pass();
            }
        }
        allocatedPerTicket =
            (THREADS.getCurrentThreadAllocatedBytes() - bytesBefore) / (double)workload.attributes.length;
        return (players - playersBefore) * 1e9 / (System.nanoTime() - startNs);
    }

    private void offer()
    {
        final DirectBuffer attributes = workload.attributes[(int)(userId % workload.attributes.length)];
        offer.wrapAndApplyHeader(buffer, 0, header).userId(++userId).eventSeq(0).createdMs(host.nowMs).nodeId(2)
            .accountId(0).isRouted(BooleanType.TRUE).isGuest(BooleanType.FALSE).partyCount(0);
        offer.putAttributes(attributes, 0, attributes.capacity()).putBlocked(attributes, 0, 0);
        queue.on(offered.wrapAndApplyHeader(buffer, 0, headerDecoder));
    }

    /** Nothing renews the tickets, so those without a match leave when their leases expire. */
    private void pass()
    {
        queue.pass();
        for (int i = 0; i < placing.size(); i++)
        {
            reply.wrapAndApplyHeader(buffer, 0, header).commandId(placing.getLong(i)).code(RefusalCode.NONE)
                .refusedCount(0);
            queue.on(replied.wrapAndApplyHeader(buffer, 0, headerDecoder));
        }
        placing.clear();
        if (host.nowMs % RangeLoad.INTERVAL_MS < PASS_MS)
        {
            queue.maintain();
        }
    }

    @Override
    public boolean sendCommand(final DirectBuffer message, final int offset, final int length)
    {
        if (headerDecoder.wrap(message, offset).templateId() != CommandPartDecoder.TEMPLATE_ID)
        {
            place(message, offset);
            return true;
        }
        part.wrapAndApplyHeader(message, offset, headerDecoder);
        partsLength += part.getPart(parts, partsLength, part.partLength());
        if (part.isLast() == BooleanType.TRUE)
        {
            partsLength = 0;
            place(parts, 0);
        }
        return true;
    }

    private void place(final DirectBuffer message, final int offset)
    {
        placing.addLong(command.wrapAndApplyHeader(message, offset, headerDecoder).matchId());
        players += command.players().count();
    }

    @Override
    public int poll(final long nowNs, final FragmentHandler packets)
    {
        return 0;
    }

    @Override
    public void sendPacket(final int nodeId, final DirectBuffer packet, final int length)
    {
    }

    @Override
    public void onSessionNodeUp(final int nodeId, final String playEndpoint)
    {
    }

    @Override
    public void onSessionNodeGone(final int nodeId)
    {
    }

    @Override
    public void close()
    {
    }
}
