package io.muster.failover.rating;

import io.aeron.logbuffer.FragmentHandler;
import io.muster.codecs.BooleanType;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.ReadOwnerDecoder;
import io.muster.codecs.ResultsEncoder;
import io.muster.codecs.WriteOwnerDecoder;
import io.muster.codecs.frame.FrameSchema;
import io.muster.codecs.world.StoreLimits;
import io.muster.match.rating.Rating;
import io.muster.match.rating.RatingStore;
import io.muster.world.document.NodeRequests;
import io.muster.world.link.Outbox;
import io.muster.world.link.WorldBackend;
import io.muster.world.store.MemoryStore;
import org.agrona.DirectBuffer;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** Match nodes, the handler of a world node with a store in memory, and the master's list of results. */
final class RatedCluster implements WorldBackend
{
    private static final long STEP_MS = 50;
    private static final int ROWS_MAX = ResultsEncoder.RowsEncoder.countMaxValue();

    final MemoryStore store = new MemoryStore(() -> 1);
    final Map<Integer, RatedNode> nodes = new TreeMap<>();
    /** The share of requests and replies that are lost. As many requests are delivered again, out of order. */
    int faultPercent;
    int silentWorldNodeId;

    private final Random random = new Random(1);
    private final Outbox outbox = new Outbox(() -> {});
    private final NodeRequests world = new NodeRequests(store, outbox);
    private final Map<Integer, KeptRatings> files = new HashMap<>();
    private final List<ResultRow> rows = new ArrayList<>();
    private long nowMs = 1;
    private long resultId;

    /** @param player the id of an account, or the negated rating key of a visitor. */
    private record ResultRow(long queue, long resultId, long player, int rank, int players)
    {
    }

    private static final class KeptRatings implements RatingStore
    {
        private final Map<Long, Rating> kept = new HashMap<>();
        private long seq;

        @Override
        public long load(final Map<Long, Rating> ratings)
        {
            ratings.putAll(kept);
            return seq;
        }

        @Override
        public void save(final long resultSeq, final Map<Long, Rating> changed)
        {
            seq = resultSeq;
            kept.putAll(changed);
        }
    }

    /** Starts a match node, or replaces its process. */
    RatedNode start(final int nodeId)
    {
        final RatingStore file = files.computeIfAbsent(nodeId, (id) -> new KeptRatings());
        nodes.put(nodeId, new RatedNode(nodeId, () -> TimeUnit.MILLISECONDS.toNanos(nowMs), file));
        return nodes.get(nodeId);
    }

    /** Reports a result. @param players from the winner on: ids of accounts, or negated rating keys of visitors. */
    void report(final long queue, final long... players)
    {
        resultId++;
        final int afterSeq = rows.size();
        for (int i = 0; i < players.length; i++)
        {
            rows.add(new ResultRow(queue, resultId, players[i], i + 1, players.length));
        }
        nodes.values().forEach((node) -> sendResults(node, afterSeq));
    }

    /** Restores the master from a backup with fewer rows. The match nodes register again. */
    void restoreMaster(final int rowsKept)
    {
        rows.subList(rowsKept, rows.size()).clear();
        nodes.values().forEach((node) -> node.agent.onRegistered(3_000));
    }

    private void sendResults(final RatedNode node, final int afterSeq)
    {
        final List<ResultRow> page = rows.subList(afterSeq, Math.min(rows.size(), afterSeq + ROWS_MAX));
        node.onEvent((buffer, header) ->
        {
            final ResultsEncoder event = new ResultsEncoder().wrapAndApplyHeader(buffer, 0, header)
                .firstSeq(afterSeq + 1).oldestSeq(1).latestSeq(rows.size());
            final ResultsEncoder.RowsEncoder group = event.rowsCount(page.size());
            page.forEach((row) -> group.next().queue(row.queue).resultId(row.resultId)
                .accountId(Math.max(0, row.player)).ratingKey(Math.max(0, -row.player)).rank((short)row.rank)
                .players((short)row.players).playersLeft((short)(row.players - row.rank))
                .hasLeftTeam(BooleanType.FALSE));
            return event.limit();
        });
    }

    void run(final long durationMs)
    {
        for (final long endMs = nowMs + durationMs; nowMs < endMs; nowMs += STEP_MS)
        {
            for (final RatedNode node : nodes.values())
            {
                while (node.wantedAfterSeq >= 0)
                {
                    final long afterSeq = Math.min(rows.size(), node.wantedAfterSeq);
                    node.wantedAfterSeq = -1;
                    sendResults(node, (int)afterSeq);
                }
                node.agent.doWork();
                deliverRequests(node);
            }
            while (outbox.flush(this) > 0)
            {
                // Each call sends a limited number of replies.
            }
        }
    }

    private void deliverRequests(final RatedNode node)
    {
        for (int left = node.requests.size(); left > 0; left--)
        {
            final RatedNode.StorePacket packet = node.requests.remove();
            if (isFault())
            {
                node.requests.add(packet);
            }
            if (isFault() || packet.worldNodeId() == silentWorldNodeId)
            {
                continue;
            }
            if (FrameSchema.templateId(packet.bytes(), 0) == ReadOwnerDecoder.TEMPLATE_ID)
            {
                world.on(new ReadOwnerDecoder().wrapAndApplyHeader(packet.bytes(), 0, new MessageHeaderDecoder()));
            }
            else
            {
                world.on(new WriteOwnerDecoder().wrapAndApplyHeader(packet.bytes(), 0, new MessageHeaderDecoder()));
            }
        }
    }

    private boolean isFault()
    {
        return random.nextInt(100) < faultPercent;
    }

    /** Returns the document of an account in a queue, or an empty text. */
    String document(final long accountId, final long queue)
    {
        return store.peek(accountId).documents().stream()
            .filter((it) -> it.collection() == StoreLimits.RATINGS && it.name().equals(Keyword.text(queue)))
            .map((it) -> new String(it.contents(), StandardCharsets.UTF_8)).findFirst().orElse("");
    }

    @Override
    public void sendPacket(final int nodeId, final DirectBuffer buffer, final int length)
    {
        if (nodes.containsKey(nodeId) && !isFault())
        {
            nodes.get(nodeId).packets.add(RatedNode.copyOf(buffer, length));
        }
    }

    @Override
    public int poll(final long nowNs, final FragmentHandler packets)
    {
        return 0;
    }

    @Override
    public boolean sendCommand(final DirectBuffer buffer, final int offset, final int length)
    {
        return true;
    }

    @Override
    public void onPeerUp(final int nodeId, final String playEndpoint)
    {
    }

    @Override
    public void onPeerGone(final int nodeId)
    {
    }

    @Override
    public void close()
    {
    }
}
