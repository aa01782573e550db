package io.muster.failover.rating;

import io.aeron.logbuffer.FragmentHandler;
import io.muster.codecs.BooleanType;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.NodeKind;
import io.muster.codecs.NodeUpEncoder;
import io.muster.codecs.OfferTicketEncoder;
import io.muster.codecs.QueueChangedEncoder;
import io.muster.codecs.QueuePartEncoder;
import io.muster.codecs.QueueState;
import io.muster.codecs.ReadResultsDecoder;
import io.muster.codecs.SlotsChangedEncoder;
import io.muster.codecs.TicketState;
import io.muster.codecs.TicketUpdateDecoder;
import io.muster.codecs.frame.FrameSchema;
import io.muster.codecs.match.PlayerAttributes;
import io.muster.codecs.match.TicketPoints;
import io.muster.match.MatchAgent;
import io.muster.match.link.MatchBackend;
import io.muster.match.queue.MatchSettings;
import io.muster.match.queue.QueueHost;
import io.muster.match.rating.RatingBook;
import io.muster.match.rating.RatingStore;
import io.muster.node.capture.Capture;
import io.muster.node.settings.Settings;
import io.muster.node.status.Counters;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Assertions;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.function.ToIntBiFunction;

/** A real match agent with two queues. The test plays the master, a session node and the network. */
final class RatedNode implements MatchBackend
{
    static final long DUEL = Keyword.of("duel");
    /** Its name begins with that of the other queue, and it requires an account. */
    static final long RANKED = Keyword.of("duel-ranked");
    static final int SESSION_ID = 11;

    private static final String RULES = """
        {"game": "arena", "backfill": true, "requireAccount": %s, "ruleSet": {"ruleLanguageVersion": "1.0",
         "playerAttributes": [{"name": "skill", "type": "number", "source": "rating"}],
         "teams": [{"name": "team", "quantity": 2, "minPlayers": 2, "maxPlayers": 2}],
         "rules": [{"name": "close", "type": "batchDistance", "batchAttribute": "skill", "maxDistance": 5}]}}""";

    final int id;
    final MatchAgent agent;
    /** The packets for world nodes that the test has not delivered yet. */
    final Queue<StorePacket> requests = new ArrayDeque<>();
    final Queue<DirectBuffer> packets = new ArrayDeque<>();
    /** The last state of each user's ticket: its key, or the reason for its refusal. */
    final Map<Long, String> tickets = new HashMap<>();
    /** The last ReadResults that has no reply, or -1. */
    long wantedAfterSeq = -1;

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();

    record StorePacket(int worldNodeId, DirectBuffer bytes)
    {
    }

    RatedNode(final int id, final NanoClock clock, final RatingStore file)
    {
        this.id = id;
        final MatchSettings settings = new MatchSettings(Settings.of(null, Map.of()));
        final Counters counters = new Counters();
        agent = new MatchAgent(clock, (listener) -> this, (backend) -> new QueueHost(id, settings, backend,
            new RatingBook(file, settings.teamRating), Capture.DISABLED.createRing(), counters), counters,
            Assertions::fail);
        agent.doWork();
        agent.onRegistered(3_000);
        onEvent((into, encoder) -> new NodeUpEncoder().wrapAndApplyHeader(into, 0, encoder).nodeId(SESSION_ID)
            .kind(NodeKind.SESSION).playEndpoint("").playerHost("").webSocketUrl("").limit());
        addQueue(DUEL, false);
        addQueue(RANKED, true);
        onSlots(41, 42);
    }

    private void addQueue(final long queue, final boolean requiresAccount)
    {
        onEvent((into, encoder) ->
        {
            final QueueChangedEncoder event = new QueueChangedEncoder().wrapAndApplyHeader(into, 0, encoder)
                .queue(queue).version(1).timeoutMs(60_000).state(QueueState.OPEN);
            event.rangesCount(1).next().low(Long.MIN_VALUE).nodeId(id);
            event.previousCount(0);
            return event.limit();
        });
        final byte[] rules = String.format(Locale.ROOT, RULES, requiresAccount).getBytes(StandardCharsets.UTF_8);
        onEvent((into, encoder) -> new QueuePartEncoder().wrapAndApplyHeader(into, 0, encoder).queue(queue).version(1)
            .isLast(BooleanType.TRUE).putPart(rules, 0, rules.length).limit());
    }

    void onSlots(final int... worldNodeIds)
    {
        onEvent((into, encoder) ->
        {
            final SlotsChangedEncoder event = new SlotsChangedEncoder().wrapAndApplyHeader(into, 0, encoder).storeId(7);
            final SlotsChangedEncoder.NodesEncoder nodes = event.nodesCount(worldNodeIds.length);
            Arrays.stream(worldNodeIds).forEach((nodeId) -> nodes.next().nodeId(nodeId));
            return event.limit();
        });
    }

    /** Passes an event of the master to the agent. @param encoding writes it into zeros, and returns its length. */
    void onEvent(final ToIntBiFunction<MutableDirectBuffer, MessageHeaderEncoder> encoding)
    {
        buffer.setMemory(0, buffer.capacity(), (byte)0);
        final int length = encoding.applyAsInt(buffer, header);
        agent.onEvent(FrameSchema.templateId(buffer, 0), buffer, 0, length);
    }

    /** Offers a ticket. @param accountId 0 for a visitor, whose rating key is then the user's id. */
    void offer(final long queue, final long userId, final long accountId)
    {
        final UnsafeBuffer packet = new UnsafeBuffer(new byte[256]);
        final DirectBuffer attributes = new PlayerAttributes().encode();
        final OfferTicketEncoder offer = new OfferTicketEncoder().wrapAndApplyHeader(packet, 0, header).userId(userId)
            .queue(queue).ratingKey(accountId == 0 ? userId : 0).accountId(accountId).nodeId(SESSION_ID)
            .queueVersion(1).isRouted(BooleanType.TRUE);
        offer.partyCount(0);
        offer.putAttributes(attributes, 0, attributes.capacity()).putBlocked(attributes, 0, 0);
        packets.add(new UnsafeBuffer(packet, 0, offer.limit()));
    }

    @Override
    public int poll(final long nowNs, final FragmentHandler handler)
    {
        final int count = packets.size();
        for (int i = 0; i < count; i++)
        {
            final DirectBuffer packet = packets.remove();
            handler.onFragment(packet, 0, packet.capacity(), null);
        }
        return count;
    }

    @Override
    public boolean sendCommand(final DirectBuffer command, final int offset, final int length)
    {
        if (FrameSchema.templateId(command, offset) == ReadResultsDecoder.TEMPLATE_ID)
        {
            wantedAfterSeq =
                new ReadResultsDecoder().wrapAndApplyHeader(command, offset, new MessageHeaderDecoder()).afterSeq();
        }
        return true;
    }

    @Override
    public void sendPacket(final int nodeId, final DirectBuffer packet, final int length)
    {
        if (nodeId != SESSION_ID)
        {
            requests.add(new StorePacket(nodeId, copyOf(packet, length)));
            return;
        }
        final TicketUpdateDecoder update =
            new TicketUpdateDecoder().wrapAndApplyHeader(packet, 0, new MessageHeaderDecoder());
        tickets.put(update.userId(), update.state() == TicketState.WAITING ?
            Long.toString(Math.round(TicketPoints.keyOf(update.point()))) : update.code().name());
    }

    static DirectBuffer copyOf(final DirectBuffer packet, final int length)
    {
        final byte[] copy = new byte[length];
        packet.getBytes(0, copy);
        return new UnsafeBuffer(copy);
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
