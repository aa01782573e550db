package io.muster.failover.simulation.store;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.muster.codecs.FeedAppendedDecoder;
import io.muster.codecs.LoginNotedDecoder;
import io.muster.codecs.LossNotedDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.NodeEndNotedDecoder;
import io.muster.codecs.ResultNotedDecoder;
import io.muster.codecs.frame.FrameSchema;
import io.muster.failover.simulation.invariant.Invariant;
import io.muster.failover.simulation.runtime.InvariantViolation;
import io.muster.failover.simulation.runtime.SeededRandom;
import io.muster.failover.simulation.world.SimulatedWorld;
import io.muster.world.link.Outbox;
import io.muster.world.stream.EventIntake;
import io.muster.world.stream.EventPublisher;
import org.agrona.DirectBuffer;

import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

import static io.muster.node.text.PlainJson.JSON;

/**
 * The queue of a sink in the simulated store, behind delays and failures, and the invariants of the stream.
 * <ul>
 * <li>GapsAnnounced: without its repeats, each game node's stream has every number, in order, or announces the gap.
 * <li>FeedComplete: each event of the master that a reader of the feed has got reaches the queue, in order.
 * </ul>
 */
final class SimulatedStream implements EventIntake, Invariant
{
    private static final String MASTER = "/muster/master";
    private static final Set<Integer> MASTER_EVENTS = Set.of(LoginNotedDecoder.TEMPLATE_ID,
        ResultNotedDecoder.TEMPLATE_ID, NodeEndNotedDecoder.TEMPLATE_ID, LossNotedDecoder.TEMPLATE_ID);
    private static final int FAULT_FACTOR = 5;

    private final Map<String, Long> lastBySource = new HashMap<>();
    private final TreeSet<Long> unqueuedEntries = new TreeSet<>();
    private final SimulatedWorld world;
    private final SimulatedStore store;
    private final SeededRandom random;

    SimulatedStream(final SimulatedWorld world, final SimulatedStore store)
    {
        this.world = world;
        this.store = store;
        random = world.splitRandom();
    }

    /** Returns the publisher for one run of a world node. */
    EventPublisher newPublisher(final Outbox outbox)
    {
        return new EventPublisher(this, "/muster/world", world::nowMs, outbox::wake);
    }

    /** A failed append has had its effect in half of the cases. */
    @Override
    public CompletableFuture<Void> append(final List<String> events)
    {
        final CompletableFuture<Void> reply = new CompletableFuture<>();
        final boolean fails = random.perMille(FAULT_FACTOR * store.faultsPerMille);
        world.schedule().schedule(random.between(1, 20 * SimulatedWorld.MS), () ->
        {
            if (!fails || random.perMille(500))
            {
                events.forEach(this::check);
            }

            if (fails)
            {
                reply.completeExceptionally(new IllegalStateException("the store is away"));
            }
            else
            {
                reply.complete(null);
            }
        });
        return reply;
    }

    @Override
    public boolean isFull()
    {
        return random.perMille(store.faultsPerMille);
    }

    @Override
    public void onDelivered(final int nodeId, final long incarnation, final DirectBuffer buffer, final int offset)
    {
        if (FrameSchema.templateId(buffer, offset) == FeedAppendedDecoder.TEMPLATE_ID)
        {
            final FeedAppendedDecoder entry =
                new FeedAppendedDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
            final int message = entry.limit() + FeedAppendedDecoder.messageHeaderLength();
            if (MASTER_EVENTS.contains(FrameSchema.templateId(buffer, message)) &&
                entry.number() > lastBySource.getOrDefault(MASTER, 0L))
            {
                unqueuedEntries.add(entry.number());
            }
        }
    }

    private void check(final String line)
    {
        final JsonNode event = parse(line);
        final String source = event.path("source").asText();
        final long sequence = event.path("sequence").asLong();
        final long last = lastBySource.getOrDefault(source, 0L);
        if (sequence > last && source.equals(MASTER))
        {
            InvariantViolation.check(unqueuedEntries.lower(sequence) == null, "FeedComplete",
                "an entry of the feed is missing before " + line);
            unqueuedEntries.remove(sequence);
        }
        else if (sequence > last && source.startsWith("/muster/game/"))
        {
            InvariantViolation.check(event.at("/data/from").asLong(sequence) == last + 1, "GapsAnnounced",
                line + " follows the number " + last);
        }

        lastBySource.merge(source, sequence, Math::max);
    }

    private static JsonNode parse(final String line)
    {
        try
        {
            return JSON.readTree(line);
        }
        catch (final JsonProcessingException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Waits until the queue has all events of the master. */
    void settle(final long timeoutMs)
    {
        world.await("FeedComplete", timeoutMs, unqueuedEntries::isEmpty, "entries of the feed never reach the store");
    }
}
