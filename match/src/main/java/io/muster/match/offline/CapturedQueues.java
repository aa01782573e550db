package io.muster.match.offline;

import io.muster.codecs.BackfillSeatDecoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.MatchCommandAppliedDecoder;
import io.muster.codecs.MatchMadeDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.QueueLoadedDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.TicketArrivedDecoder;
import io.muster.codecs.TicketLeftDecoder;
import io.muster.codecs.frame.Flow;
import io.muster.codecs.frame.FrameSchema;
import io.muster.codecs.match.BlockedIds;
import io.muster.match.offline.RecordedTicket.RecordedPlayer;
import io.muster.match.report.Explainer;
import io.muster.node.capture.CaptureReader;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import static io.muster.codecs.frame.MusterFrames.FRAMES;

/**
 * Reads the journals in the captures of match nodes: their tickets, and explanations of what happened to one user or
 * match.
 */
public final class CapturedQueues
{
    private static final Flow RECEIVED = Flow.of("match,master>match");

    public final Map<String, CapturedQueue> queues = new TreeMap<>();
    /** Each has a heading and its lines. */
    public final List<List<String>> explanations = new ArrayList<>();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final Map<Long, List<String>> explainedMatches = new HashMap<>();
    /** Removes the instance that a match fills, by the id of the match. */
    private final Map<Long, Runnable> onceFilled = new HashMap<>();
    private final long explainedId;
    private long dropped;

    /** @param explainedId of the user or match to explain, or 0. */
    public CapturedQueues(final long explainedId)
    {
        this.explainedId = explainedId;
    }

    /** Reads the capture of one node. Call it for each. */
    public void read(final Path directory)
    {
        long startMs = 0;
        try (CaptureReader reader = new CaptureReader(directory, false))
        {
            while (reader.next())
            {
                if (reader.startMs() != startMs)
                {
                    startMs = reader.startMs();
                    endProcess();
                }
                if (FRAMES.check(RECEIVED, reader.buffer(), reader.offset(), reader.length()) == RefusalCode.NONE)
                {
                    on(reader.buffer(), reader.offset());
                }
            }
            dropped += reader.dropped();
        }
        endProcess();
    }

    /** Returns the number of messages that the nodes could not capture. */
    public long dropped()
    {
        return dropped;
    }

    private void endProcess()
    {
        queues.values().forEach((queue) ->
        {
            explainWaiting(queue, "was waiting when the capture ended");
            queue.present.clear();
            queue.instances.clear();
        });
    }

    private void on(final DirectBuffer buffer, final int offset)
    {
        switch (FrameSchema.templateId(buffer, offset))
        {
            case QueueLoadedDecoder.TEMPLATE_ID ->
                on(new QueueLoadedDecoder().wrapAndApplyHeader(buffer, offset, header));
            case TicketArrivedDecoder.TEMPLATE_ID ->
                on(new TicketArrivedDecoder().wrapAndApplyHeader(buffer, offset, header));
            case TicketLeftDecoder.TEMPLATE_ID ->
                on(new TicketLeftDecoder().wrapAndApplyHeader(buffer, offset, header));
            case MatchMadeDecoder.TEMPLATE_ID -> on(new MatchMadeDecoder().wrapAndApplyHeader(buffer, offset, header));
            case MatchCommandAppliedDecoder.TEMPLATE_ID ->
                on(new MatchCommandAppliedDecoder().wrapAndApplyHeader(buffer, offset, header));
            case BackfillSeatDecoder.TEMPLATE_ID ->
                on(new BackfillSeatDecoder().wrapAndApplyHeader(buffer, offset, header));
            default ->
            {
                // Other events do not change a pool.
            }
        }
    }

    private CapturedQueue queueOf(final long name, final long nowMs)
    {
        final CapturedQueue queue = queues.computeIfAbsent(Keyword.text(name), CapturedQueue::new);
        queue.nowMs = nowMs;
        return queue;
    }

    private void on(final QueueLoadedDecoder record)
    {
        queueOf(record.queue(), record.nowMs()).onLoaded(record.definition());
    }

    private void on(final TicketArrivedDecoder record)
    {
        final byte[] attributes = new byte[record.attributesLength()];
        record.getAttributes(attributes, 0, attributes.length);
        final UnsafeBuffer blocked = new UnsafeBuffer(0, 0);
        record.wrapBlocked(blocked);
        final RecordedPlayer player = new RecordedPlayer(record.userId(), Long.toString(record.userId()),
            new UnsafeBuffer(attributes), record.rating(), record.lastMatchId(),
            record.ownerId() == TicketArrivedDecoder.ownerIdNullValue() ? 0 : record.ownerId(),
            BlockedIds.read(blocked, BlockedIds.NONE));
        queueOf(record.queue(), record.nowMs()).onArrival(new CapturedQueue.Arrival(player, record.createdMs(),
            record.partyKey(), record.players()), record.instanceId() != 0);
    }

    private void on(final BackfillSeatDecoder event)
    {
        queues.computeIfAbsent(Keyword.text(event.queue()), CapturedQueue::new).on(event);
    }

    private void on(final TicketLeftDecoder record)
    {
        final CapturedQueue queue = queueOf(record.queue(), record.nowMs());
        if (record.userId() == explainedId && record.code() != RefusalCode.NONE)
        {
            explainWaiting(queue, "ended with " + record.code());
        }
        queue.onLeft(record.userId(), record.code());
    }

    private void explainWaiting(final CapturedQueue queue, final String event)
    {
        if (queue.present.containsKey(explainedId))
        {
            explain("the ticket of user " + explainedId + " in " + queue.name + " " + event + ", after " +
                Explainer.seconds(queue.nowMs - queue.present.get(explainedId).createdMs()),
                queue.explainWaiting(explainedId));
        }
    }

    private void on(final MatchMadeDecoder record)
    {
        final CapturedQueue queue = queueOf(record.queue(), record.nowMs());
        final Map<Long, Short> teams = new LinkedHashMap<>();
        record.players().forEach((player) -> teams.put(player.userId(), player.ruleTeam()));
        if (record.instanceId() != 0)
        {
            final long instanceId = record.instanceId();
            onceFilled.put(record.matchId(), () -> queue.instances.remove(instanceId));
        }
        if (record.matchId() == explainedId || teams.containsKey(explainedId))
        {
            explainedMatches.put(record.matchId(), explain("match " + record.matchId() + " in " + queue.name + " at " +
                Explainer.seconds(queue.nowMs) + " of the log", queue.explainMatch(teams, record.instanceId() != 0)));
        }
    }

    private void on(final MatchCommandAppliedDecoder reply)
    {
        final Runnable removal = onceFilled.remove(reply.commandId());
        if (removal != null && (reply.code() == RefusalCode.NONE || reply.code() == RefusalCode.BACKFILL_STALE))
        {
            removal.run();
        }
        if (explainedMatches.containsKey(reply.commandId()))
        {
            explainedMatches.remove(reply.commandId()).add(reply.code() == RefusalCode.NONE ? "the master placed it" :
                "the master refused it with " + reply.code());
        }
    }

    private List<String> explain(final String heading, final List<String> lines)
    {
        final List<String> all = new ArrayList<>(List.of(heading));
        all.addAll(lines);
        explanations.add(all);
        return all;
    }
}
