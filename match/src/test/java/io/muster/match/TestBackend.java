package io.muster.match;

import io.muster.codecs.BooleanType;
import io.muster.codecs.Keyword;
import io.muster.codecs.LogTimeEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.NodeKind;
import io.muster.codecs.NodeUpEncoder;
import io.muster.codecs.QueueChangedEncoder;
import io.muster.codecs.QueuePartEncoder;
import io.muster.codecs.QueueState;
import io.muster.match.link.MatchBackend;
import io.muster.match.queue.MatchSettings;
import io.muster.match.queue.QueueHost;
import io.muster.match.rating.RatingBook;
import io.muster.match.rating.RatingStore;
import io.muster.node.capture.Capture;
import io.muster.node.settings.Settings;
import io.muster.node.status.Counters;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Assertions;

import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The master and a session node of a match agent with one queue. A test supplies the packets. */
abstract class TestBackend implements MatchBackend
{
    static final int NODE_ID = 3;
    static final int SESSION_ID = 5;
    static final long QUEUE = Keyword.of("duel");

    final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    final MessageHeaderEncoder header = new MessageHeaderEncoder();
    long nowMs;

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

    MatchAgent agentWithQueue(final byte[] definition)
    {
        final MatchSettings settings = new MatchSettings(Settings.of(null, Map.of()));
        final Counters counters = new Counters();
        final RatingBook ratings = new RatingBook(RatingStore.NONE, settings.teamRating);
        final MatchAgent agent = new MatchAgent(() -> TimeUnit.MILLISECONDS.toNanos(nowMs), (listener) -> this,
            (backend) -> new QueueHost(NODE_ID, settings, backend, ratings, Capture.DISABLED.createRing(), counters),
            counters, Assertions::fail);
        agent.onEvent(LogTimeEncoder.TEMPLATE_ID, buffer, 0,
            new LogTimeEncoder().wrapAndApplyHeader(buffer, 0, header).nowMs(0).limit());
        agent.onEvent(NodeUpEncoder.TEMPLATE_ID, buffer, 0, new NodeUpEncoder().wrapAndApplyHeader(buffer, 0, header)
            .nodeId(SESSION_ID).kind(NodeKind.SESSION).playEndpoint("").playerHost("").webSocketUrl("").limit());
        final QueueChangedEncoder queue = new QueueChangedEncoder().wrapAndApplyHeader(buffer, 0, header)
            .queue(QUEUE).version(1).timeoutMs(60_000).state(QueueState.OPEN).previousPercent((short)0);
        queue.rangesCount(1).next().low(Long.MIN_VALUE).nodeId(NODE_ID).agreesToMerge(BooleanType.FALSE);
        queue.previousCount(0);
        agent.onEvent(QueueChangedEncoder.TEMPLATE_ID, buffer, 0, queue.limit());
        agent.onEvent(QueuePartEncoder.TEMPLATE_ID, buffer, 0, new QueuePartEncoder()
            .wrapAndApplyHeader(buffer, 0, header).queue(QUEUE).version(1).isLast(BooleanType.TRUE)
            .putPart(definition, 0, definition.length).limit());
        return agent;
    }
}
